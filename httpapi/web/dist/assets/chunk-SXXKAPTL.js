import{b as t}from"/assets/chunk-HCTOUYRV.js";var o=t.roleTexts;export{o as a};
