import{b as e}from"/assets/chunk-HCTOUYRV.js";var t=e.previews;export{t as a};
