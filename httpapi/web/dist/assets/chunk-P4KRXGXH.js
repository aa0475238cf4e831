import{b as t}from"/assets/chunk-HCTOUYRV.js";var o=t.settings;export{o as a};
