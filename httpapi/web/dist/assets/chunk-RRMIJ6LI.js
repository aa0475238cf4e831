import{Ef as o}from"/assets/chunk-CEAQ3IWI.js";var{roleTexts:r}=await(o==="de"?import("/assets/roles-SYWS3FVM.js"):import("/assets/roles-2ZF6LX65.js"));export{r as a};
