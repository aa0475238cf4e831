import{bg as o}from"/assets/chunk-5UKB3VIV.js";var{raids:t}=await(o==="de"?import("/assets/raids-MCHIFRIQ.js"):import("/assets/raids-RSGHLZRH.js"));export{t as a};
