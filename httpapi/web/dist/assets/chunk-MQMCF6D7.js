import{b as t}from"/assets/chunk-HCTOUYRV.js";var r=t.factors;export{r as a};
