import{Wi as t}from"/assets/chunk-5LP4FX44.js";var{texts:r}=await(t==="de"?import("/assets/settings-N7QFLW6I.js"):import("/assets/settings-NMJWBVW4.js"));export{r as a};
