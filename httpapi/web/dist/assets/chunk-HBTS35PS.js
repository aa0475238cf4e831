import{Sf as o}from"/assets/chunk-DMRFHD4I.js";var{previews:t}=await(o==="de"?import("/assets/previews-D54ZD5B4.js"):import("/assets/previews-AKLIPOQA.js"));export{t as a};
