import{Sf as o}from"/assets/chunk-NACB77J4.js";var{notifying:i}=await(o==="de"?import("/assets/notifying-2FAQU46T.js"):import("/assets/notifying-DMD7MBGC.js"));export{i as a};
