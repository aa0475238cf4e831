import{Ef as o}from"/assets/chunk-BFRVJYAF.js";var{roleTexts:r}=await(o==="de"?import("/assets/roles-RNKQBYD6.js"):import("/assets/roles-4OHVRMVT.js"));export{r as a};
