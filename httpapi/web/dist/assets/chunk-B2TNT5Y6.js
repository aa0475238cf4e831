import{b as t}from"/assets/chunk-HCTOUYRV.js";var r=t.bots;export{r as a};
