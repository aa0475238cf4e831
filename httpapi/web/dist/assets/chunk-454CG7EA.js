import{Sf as o}from"/assets/chunk-DMRFHD4I.js";var{roleTexts:r}=await(o==="de"?import("/assets/roles-7XXKX64B.js"):import("/assets/roles-NHACEE3G.js"));export{r as a};
