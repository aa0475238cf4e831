import{bg as r}from"/assets/chunk-EB3UPPCF.js";var{overrides:o}=await(r==="de"?import("/assets/overrides-SPNI4JY3.js"):import("/assets/overrides-N6XLKWEG.js"));export{o as a};
