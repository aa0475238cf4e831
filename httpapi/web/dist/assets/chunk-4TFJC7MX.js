import{Sf as o}from"/assets/chunk-DMRFHD4I.js";var{joining:t}=await(o==="de"?import("/assets/joining-WUMJO424.js"):import("/assets/joining-RIGTG3FY.js"));export{t as a};
