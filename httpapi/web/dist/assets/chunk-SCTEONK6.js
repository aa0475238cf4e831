import{bg as o}from"/assets/chunk-EB3UPPCF.js";var{notifying:i}=await(o==="de"?import("/assets/notifying-TFSRNJLT.js"):import("/assets/notifying-ZYBV37YE.js"));export{i as a};
