import{fj as t}from"/assets/chunk-3F2WE4ZR.js";var{texts:r}=await(t==="de"?import("/assets/settings-CBKSQP2N.js"):import("/assets/settings-ONFZZMNW.js"));export{r as a};
