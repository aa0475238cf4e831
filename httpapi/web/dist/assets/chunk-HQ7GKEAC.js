import{b as r}from"/assets/chunk-HCTOUYRV.js";var o=r.raids;export{o as a};
