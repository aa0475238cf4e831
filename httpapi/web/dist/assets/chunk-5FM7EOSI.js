import{b as o}from"/assets/chunk-HCTOUYRV.js";var t=o.forum;export{t as a};
