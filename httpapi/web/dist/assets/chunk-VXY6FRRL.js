import{Ef as t}from"/assets/chunk-BFRVJYAF.js";var{start:r}=await(t==="de"?import("/assets/start-2EXTUTXS.js"):import("/assets/start-KEE6H2RN.js"));export{r as a};
