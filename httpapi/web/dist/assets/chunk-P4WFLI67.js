import{Yi as t}from"/assets/chunk-IXEXM5RH.js";var{texts:r}=await(t==="de"?import("/assets/settings-MUJNEYHU.js"):import("/assets/settings-OJXORMSJ.js"));export{r as a};
