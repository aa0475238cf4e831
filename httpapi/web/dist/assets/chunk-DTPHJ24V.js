import{hj as t}from"/assets/chunk-BY6HGBWU.js";var{texts:r}=await(t==="de"?import("/assets/settings-WAVY66CG.js"):import("/assets/settings-KHKYDIH6.js"));export{r as a};
