import{bg as o}from"/assets/chunk-5UKB3VIV.js";var{joining:t}=await(o==="de"?import("/assets/joining-3ETZP67T.js"):import("/assets/joining-TA7EVPKJ.js"));export{t as a};
