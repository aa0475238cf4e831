import{Ef as o}from"/assets/chunk-CEAQ3IWI.js";var{previews:t}=await(o==="de"?import("/assets/previews-V7XEMKOA.js"):import("/assets/previews-UH5EXSI7.js"));export{t as a};
