import{Ef as o}from"/assets/chunk-BFRVJYAF.js";var{previews:t}=await(o==="de"?import("/assets/previews-IIKLOJ4D.js"):import("/assets/previews-N477LIHM.js"));export{t as a};
