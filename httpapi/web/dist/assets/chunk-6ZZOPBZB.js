import{bg as t}from"/assets/chunk-PH6TRGLD.js";var{reportTexts:r}=await(t==="de"?import("/assets/reports-XRYVTQQR.js"):import("/assets/reports-26B7CBJX.js"));export{r as a};
