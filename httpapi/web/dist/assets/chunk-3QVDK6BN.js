import{Wi as t}from"/assets/chunk-KIN335Y7.js";var{texts:r}=await(t==="de"?import("/assets/settings-CULD7JXI.js"):import("/assets/settings-5FLFOF3Z.js"));export{r as a};
