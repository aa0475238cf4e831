import{bg as o}from"/assets/chunk-PH6TRGLD.js";var{roleTexts:r}=await(o==="de"?import("/assets/roles-3LNHK4U6.js"):import("/assets/roles-QXV7MLYV.js"));export{r as a};
