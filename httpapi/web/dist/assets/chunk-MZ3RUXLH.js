import{Sf as t}from"/assets/chunk-NACB77J4.js";var{reportTexts:r}=await(t==="de"?import("/assets/reports-EMGCFE3X.js"):import("/assets/reports-7UCIB6HW.js"));export{r as a};
