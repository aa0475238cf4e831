import{bg as o}from"/assets/chunk-5UKB3VIV.js";var{moderating:r}=await(o==="de"?import("/assets/moderating-DV3ZKYZJ.js"):import("/assets/moderating-4DV2SQVY.js"));export{r as a};
