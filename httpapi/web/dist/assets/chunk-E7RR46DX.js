import{Yi as t}from"/assets/chunk-DKXO243F.js";var{texts:r}=await(t==="de"?import("/assets/settings-5Q6ABWYL.js"):import("/assets/settings-M7QCHDUL.js"));export{r as a};
