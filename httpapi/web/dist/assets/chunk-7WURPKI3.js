import{Ef as o}from"/assets/chunk-CEAQ3IWI.js";var{layout:a}=await(o==="de"?import("/assets/layout-ENGNNPVU.js"):import("/assets/layout-CCISYUML.js"));export{a};
