import{Sf as o}from"/assets/chunk-NACB77J4.js";var{previews:t}=await(o==="de"?import("/assets/previews-VOQZU3ZZ.js"):import("/assets/previews-7FEV4HO3.js"));export{t as a};
