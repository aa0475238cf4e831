import{Ef as t}from"/assets/chunk-CEAQ3IWI.js";var{start:r}=await(t==="de"?import("/assets/start-ZC7WXCD6.js"):import("/assets/start-MZZ4MOJP.js"));export{r as a};
