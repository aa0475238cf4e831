import{bg as t}from"/assets/chunk-EB3UPPCF.js";var{reportTexts:r}=await(t==="de"?import("/assets/reports-KBNN2UWT.js"):import("/assets/reports-K4HCXRRZ.js"));export{r as a};
