import{Sf as o}from"/assets/chunk-NACB77J4.js";var{moderating:r}=await(o==="de"?import("/assets/moderating-5SHINKMA.js"):import("/assets/moderating-R3P4RXIN.js"));export{r as a};
