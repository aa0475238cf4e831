import{Sf as o}from"/assets/chunk-DMRFHD4I.js";var{notifying:i}=await(o==="de"?import("/assets/notifying-5ZRJRZSE.js"):import("/assets/notifying-RNYVGCMC.js"));export{i as a};
