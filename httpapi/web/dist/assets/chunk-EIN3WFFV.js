import{bg as o}from"/assets/chunk-5UKB3VIV.js";var{replying:t}=await(o==="de"?import("/assets/replying-G3XY54EK.js"):import("/assets/replying-OICISNST.js"));export{t as a};
