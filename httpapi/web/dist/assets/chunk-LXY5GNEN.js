import{Ti as t}from"/assets/chunk-OZDROBKS.js";var{texts:r}=await(t==="de"?import("/assets/settings-QEPX2K65.js"):import("/assets/settings-F3UE57WG.js"));export{r as a};
