import{bg as t}from"/assets/chunk-EB3UPPCF.js";var{texts:r}=await(t==="de"?import("/assets/settings-HVPHNZNB.js"):import("/assets/settings-PJT4WUKY.js"));export{r as a};
