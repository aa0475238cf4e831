import{Sf as o}from"/assets/chunk-DMRFHD4I.js";var{forum:t}=await(o==="de"?import("/assets/forum-UEQP4MR4.js"):import("/assets/forum-FPNDKHSL.js"));export{t as a};
