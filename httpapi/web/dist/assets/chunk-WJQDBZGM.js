import{Ef as t}from"/assets/chunk-CEAQ3IWI.js";var{texts:r}=await(t==="de"?import("/assets/settings-TJNB3GIQ.js"):import("/assets/settings-QMRSGRPC.js"));export{r as a};
