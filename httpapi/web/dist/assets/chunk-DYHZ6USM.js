import{bg as t}from"/assets/chunk-PH6TRGLD.js";var{texts:r}=await(t==="de"?import("/assets/settings-3N5EOQ6F.js"):import("/assets/settings-2W5MLXBB.js"));export{r as a};
