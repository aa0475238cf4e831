import{Wi as t}from"/assets/chunk-3QDFG2K3.js";var{texts:r}=await(t==="de"?import("/assets/settings-HZLN2WN3.js"):import("/assets/settings-SH2OQ63X.js"));export{r as a};
