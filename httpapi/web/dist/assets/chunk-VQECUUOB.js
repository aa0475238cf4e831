import{Sf as o}from"/assets/chunk-DMRFHD4I.js";var{raids:t}=await(o==="de"?import("/assets/raids-GO6YJHPH.js"):import("/assets/raids-LPQVMOZU.js"));export{t as a};
