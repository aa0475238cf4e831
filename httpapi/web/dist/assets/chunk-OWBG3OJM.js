import{hj as t}from"/assets/chunk-GTBMBETG.js";var{texts:r}=await(t==="de"?import("/assets/settings-RKGI235I.js"):import("/assets/settings-P6VYS5WJ.js"));export{r as a};
