import{b as e}from"/assets/chunk-HCTOUYRV.js";var o=e.devices;export{o as a};
