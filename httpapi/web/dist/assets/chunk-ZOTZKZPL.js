import{bg as t}from"/assets/chunk-5UKB3VIV.js";var{start:r}=await(t==="de"?import("/assets/start-V7USZB4D.js"):import("/assets/start-ZJLHTKSO.js"));export{r as a};
