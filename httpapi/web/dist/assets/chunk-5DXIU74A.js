import{Ef as o}from"/assets/chunk-CEAQ3IWI.js";var{moderating:r}=await(o==="de"?import("/assets/moderating-6ZU5BEGF.js"):import("/assets/moderating-RJBZLGIV.js"));export{r as a};
