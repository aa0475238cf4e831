import{bg as o}from"/assets/chunk-5UKB3VIV.js";var{previews:t}=await(o==="de"?import("/assets/previews-S35AGLQN.js"):import("/assets/previews-IL2UHARE.js"));export{t as a};
