import{Sf as o}from"/assets/chunk-NACB77J4.js";var{raids:t}=await(o==="de"?import("/assets/raids-MRMPWHWJ.js"):import("/assets/raids-IR3WSAIT.js"));export{t as a};
