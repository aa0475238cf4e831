import{Sf as o}from"/assets/chunk-DMRFHD4I.js";var{layout:a}=await(o==="de"?import("/assets/layout-TVA54T3U.js"):import("/assets/layout-VVQIXMRL.js"));export{a};
