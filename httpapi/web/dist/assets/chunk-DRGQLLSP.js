import{Sf as o}from"/assets/chunk-NACB77J4.js";var{polls:p}=await(o==="de"?import("/assets/polls-2A6YXG3D.js"):import("/assets/polls-N3AXCOVF.js"));export{p as a};
