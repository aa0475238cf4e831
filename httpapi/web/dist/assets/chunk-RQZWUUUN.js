import{bg as t}from"/assets/chunk-PH6TRGLD.js";var{start:r}=await(t==="de"?import("/assets/start-CGIQPOG6.js"):import("/assets/start-XXLOBFXZ.js"));export{r as a};
