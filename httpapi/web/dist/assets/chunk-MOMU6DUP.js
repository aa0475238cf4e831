import{Sf as o}from"/assets/chunk-NACB77J4.js";var{roleTexts:r}=await(o==="de"?import("/assets/roles-WG4TKTGV.js"):import("/assets/roles-YXWH2LCX.js"));export{r as a};
