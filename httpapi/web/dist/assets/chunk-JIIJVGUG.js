import{b as t}from"/assets/chunk-HCTOUYRV.js";var r=t.layout;export{r as a};
