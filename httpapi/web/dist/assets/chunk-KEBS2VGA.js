import{Ef as o}from"/assets/chunk-PPZ6XP5E.js";var{moderating:r}=await(o==="de"?import("/assets/moderating-VLYM6SRD.js"):import("/assets/moderating-3GFB6V3P.js"));export{r as a};
