import{ij as t}from"/assets/chunk-BTIOXAKS.js";var{texts:r}=await(t==="de"?import("/assets/settings-OCU7J5QY.js"):import("/assets/settings-JX7SDMDC.js"));export{r as a};
