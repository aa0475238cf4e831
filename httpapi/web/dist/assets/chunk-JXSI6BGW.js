import{b as o}from"/assets/chunk-HCTOUYRV.js";var n=o.joining;export{n as a};
