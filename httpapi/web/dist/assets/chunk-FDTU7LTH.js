import{Ti as t}from"/assets/chunk-VFQTGVVC.js";var{texts:r}=await(t==="de"?import("/assets/settings-637JO5GQ.js"):import("/assets/settings-H2BOQ6SR.js"));export{r as a};
