import{bg as t}from"/assets/chunk-EB3UPPCF.js";var{start:r}=await(t==="de"?import("/assets/start-FKUNXZMU.js"):import("/assets/start-DCT7UAGY.js"));export{r as a};
