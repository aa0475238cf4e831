import{bg as o}from"/assets/chunk-EB3UPPCF.js";var{moderating:r}=await(o==="de"?import("/assets/moderating-SQMDUKLD.js"):import("/assets/moderating-XVXPWBLE.js"));export{r as a};
