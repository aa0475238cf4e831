import{Sf as o}from"/assets/chunk-NACB77J4.js";var{layout:a}=await(o==="de"?import("/assets/layout-3N5RKLE2.js"):import("/assets/layout-5ORQBO5B.js"));export{a};
