import{bg as o}from"/assets/chunk-PH6TRGLD.js";var{moderating:r}=await(o==="de"?import("/assets/moderating-HUR6Z7JE.js"):import("/assets/moderating-5DZIEYPF.js"));export{r as a};
