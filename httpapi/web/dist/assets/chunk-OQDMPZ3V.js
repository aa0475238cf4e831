import{Sf as r}from"/assets/chunk-NACB77J4.js";var{overrides:o}=await(r==="de"?import("/assets/overrides-ITXFI5FL.js"):import("/assets/overrides-XSGOF3EL.js"));export{o as a};
