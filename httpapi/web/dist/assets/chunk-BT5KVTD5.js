import{bg as o}from"/assets/chunk-PH6TRGLD.js";var{raids:t}=await(o==="de"?import("/assets/raids-HERM55Y4.js"):import("/assets/raids-UH4YYMS6.js"));export{t as a};
