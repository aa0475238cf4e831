import{Wi as t}from"/assets/chunk-QN63KS2Q.js";var{texts:r}=await(t==="de"?import("/assets/settings-IZ3RFSNF.js"):import("/assets/settings-UQLRQILG.js"));export{r as a};
