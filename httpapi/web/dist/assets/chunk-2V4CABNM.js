import{bg as r}from"/assets/chunk-PH6TRGLD.js";var{overrides:o}=await(r==="de"?import("/assets/overrides-5OKDSV5W.js"):import("/assets/overrides-IKAVRWFV.js"));export{o as a};
