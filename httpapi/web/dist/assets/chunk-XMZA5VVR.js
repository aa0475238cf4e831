import{Sf as o}from"/assets/chunk-DMRFHD4I.js";var{replying:t}=await(o==="de"?import("/assets/replying-IDDA526A.js"):import("/assets/replying-NY43LPSQ.js"));export{t as a};
