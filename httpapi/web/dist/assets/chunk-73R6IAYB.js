import{b as t}from"/assets/chunk-HCTOUYRV.js";var r=t.moderating;export{r as a};
