import{fj as t}from"/assets/chunk-RJWQCOCU.js";var{texts:r}=await(t==="de"?import("/assets/settings-7O3V6WGS.js"):import("/assets/settings-OTOH4MOV.js"));export{r as a};
