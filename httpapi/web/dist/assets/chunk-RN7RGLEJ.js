import{Ef as o}from"/assets/chunk-CEAQ3IWI.js";var{bots:r}=await(o==="de"?import("/assets/bots-OSTXG7DJ.js"):import("/assets/bots-FHBSDAK3.js"));export{r as a};
