import{bg as o}from"/assets/chunk-EB3UPPCF.js";var{previews:t}=await(o==="de"?import("/assets/previews-C3B4VZN7.js"):import("/assets/previews-VALPRGEB.js"));export{t as a};
