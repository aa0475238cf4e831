import{bg as t}from"/assets/chunk-5UKB3VIV.js";var{texts:r}=await(t==="de"?import("/assets/settings-EDDTWHYY.js"):import("/assets/settings-AQ6URXML.js"));export{r as a};
