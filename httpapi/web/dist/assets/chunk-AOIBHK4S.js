import{bg as t}from"/assets/chunk-5UKB3VIV.js";var{reportTexts:r}=await(t==="de"?import("/assets/reports-7QKGDFWL.js"):import("/assets/reports-YDTAJ7QN.js"));export{r as a};
