import{hj as t}from"/assets/chunk-BQPCJX3Y.js";var{texts:r}=await(t==="de"?import("/assets/settings-TOMS6M7C.js"):import("/assets/settings-U2YWJFX3.js"));export{r as a};
