import{b as o}from"/assets/chunk-HCTOUYRV.js";var l=o.polls;export{l as a};
