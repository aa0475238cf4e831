import{Ef as r}from"/assets/chunk-BFRVJYAF.js";var{overrides:o}=await(r==="de"?import("/assets/overrides-KEBF67RP.js"):import("/assets/overrides-IA5FVPLR.js"));export{o as a};
