import{hj as t}from"/assets/chunk-FFXFPBJ7.js";var{texts:r}=await(t==="de"?import("/assets/settings-6PFLVLBE.js"):import("/assets/settings-RBESVCOX.js"));export{r as a};
