import{Sf as o}from"/assets/chunk-DMRFHD4I.js";var{bots:r}=await(o==="de"?import("/assets/bots-KZULBQUU.js"):import("/assets/bots-CDFC6RMW.js"));export{r as a};
