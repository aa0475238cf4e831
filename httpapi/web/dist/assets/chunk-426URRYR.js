import{Sf as o}from"/assets/chunk-NACB77J4.js";var{bots:r}=await(o==="de"?import("/assets/bots-NZ2QB5F6.js"):import("/assets/bots-ZZKUK6XX.js"));export{r as a};
