import{Ef as r}from"/assets/chunk-CEAQ3IWI.js";var{overrides:o}=await(r==="de"?import("/assets/overrides-WIVDNAG5.js"):import("/assets/overrides-MQH7LUMI.js"));export{o as a};
