import{b as t}from"/assets/chunk-HCTOUYRV.js";var o=t.start;export{o as a};
