import{Sf as t}from"/assets/chunk-DMRFHD4I.js";var{start:r}=await(t==="de"?import("/assets/start-LRQC6BSZ.js"):import("/assets/start-D4ILH7OE.js"));export{r as a};
