import{bg as o}from"/assets/chunk-5UKB3VIV.js";var{factors:r}=await(o==="de"?import("/assets/factors-OMJPPOAL.js"):import("/assets/factors-N3EBVBFY.js"));export{r as a};
