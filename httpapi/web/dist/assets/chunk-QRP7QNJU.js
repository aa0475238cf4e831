import{Ef as o}from"/assets/chunk-PPZ6XP5E.js";var{layout:a}=await(o==="de"?import("/assets/layout-CFO6WGDS.js"):import("/assets/layout-FPWJLT2I.js"));export{a};
