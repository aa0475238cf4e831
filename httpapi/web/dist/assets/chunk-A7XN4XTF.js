import{bg as o}from"/assets/chunk-EB3UPPCF.js";var{roleTexts:r}=await(o==="de"?import("/assets/roles-7GNOCXML.js"):import("/assets/roles-4J2VZE4V.js"));export{r as a};
