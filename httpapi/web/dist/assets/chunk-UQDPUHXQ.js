import{bg as r}from"/assets/chunk-5UKB3VIV.js";var{overrides:o}=await(r==="de"?import("/assets/overrides-4CFBZ5TK.js"):import("/assets/overrides-6PZ6LLPW.js"));export{o as a};
