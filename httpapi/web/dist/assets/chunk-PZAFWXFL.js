import{Sf as o}from"/assets/chunk-DMRFHD4I.js";var{moderating:r}=await(o==="de"?import("/assets/moderating-72BQGYOG.js"):import("/assets/moderating-P7OJ3XNP.js"));export{r as a};
