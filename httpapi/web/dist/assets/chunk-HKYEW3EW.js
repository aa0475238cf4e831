import{b as e}from"/assets/chunk-HCTOUYRV.js";var o=e.overrides;export{o as a};
