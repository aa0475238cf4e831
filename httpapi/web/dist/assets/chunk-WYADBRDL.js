import{Sf as o}from"/assets/chunk-NACB77J4.js";var{joining:t}=await(o==="de"?import("/assets/joining-I4MQOA2C.js"):import("/assets/joining-RRWNMG5G.js"));export{t as a};
