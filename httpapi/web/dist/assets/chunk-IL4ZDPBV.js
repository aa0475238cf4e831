import{bg as o}from"/assets/chunk-5UKB3VIV.js";var{layout:a}=await(o==="de"?import("/assets/layout-Q3OHZPSL.js"):import("/assets/layout-TZOBOOML.js"));export{a};
