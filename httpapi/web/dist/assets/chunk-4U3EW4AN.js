import{Ef as o}from"/assets/chunk-BFRVJYAF.js";var{moderating:r}=await(o==="de"?import("/assets/moderating-DVFQJVJE.js"):import("/assets/moderating-FCRB7NRI.js"));export{r as a};
