import{fj as t}from"/assets/chunk-PMAXS64G.js";var{texts:r}=await(t==="de"?import("/assets/settings-VTNC5ABE.js"):import("/assets/settings-62GXKRZF.js"));export{r as a};
