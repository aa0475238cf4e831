import{bg as o}from"/assets/chunk-EB3UPPCF.js";var{replying:t}=await(o==="de"?import("/assets/replying-3XNIHBCL.js"):import("/assets/replying-JMLR3XX5.js"));export{t as a};
