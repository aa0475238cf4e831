import{bg as o}from"/assets/chunk-PH6TRGLD.js";var{previews:t}=await(o==="de"?import("/assets/previews-U2MY4VCF.js"):import("/assets/previews-T5BJFW22.js"));export{t as a};
