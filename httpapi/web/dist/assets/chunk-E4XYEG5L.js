import{Sf as o}from"/assets/chunk-DMRFHD4I.js";var{factors:r}=await(o==="de"?import("/assets/factors-C4A3FKFL.js"):import("/assets/factors-B6FO46KH.js"));export{r as a};
