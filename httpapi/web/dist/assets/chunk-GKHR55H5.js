import{Wi as t}from"/assets/chunk-DPF6RRZX.js";var{texts:r}=await(t==="de"?import("/assets/settings-PMXINS2J.js"):import("/assets/settings-J5FZVPOH.js"));export{r as a};
