import{Sf as o}from"/assets/chunk-NACB77J4.js";var{factors:r}=await(o==="de"?import("/assets/factors-YTM2OWGW.js"):import("/assets/factors-WKMFX3CN.js"));export{r as a};
