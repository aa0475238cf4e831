import{Ef as o}from"/assets/chunk-CEAQ3IWI.js";var{joining:t}=await(o==="de"?import("/assets/joining-B2UMBBRM.js"):import("/assets/joining-NGMTIVJN.js"));export{t as a};
