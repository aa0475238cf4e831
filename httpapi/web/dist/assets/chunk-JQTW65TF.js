import{bg as o}from"/assets/chunk-EB3UPPCF.js";var{factors:r}=await(o==="de"?import("/assets/factors-OOY5WYUX.js"):import("/assets/factors-YGUQ65R7.js"));export{r as a};
