import{Sf as t}from"/assets/chunk-DMRFHD4I.js";var{reportTexts:r}=await(t==="de"?import("/assets/reports-IV4AQBLJ.js"):import("/assets/reports-O36T7GIM.js"));export{r as a};
