import{b as r}from"/assets/chunk-HCTOUYRV.js";var e=r.replying;export{e as a};
