import{Sf as r}from"/assets/chunk-DMRFHD4I.js";var{overrides:o}=await(r==="de"?import("/assets/overrides-5VZFVYSK.js"):import("/assets/overrides-S45ABUB3.js"));export{o as a};
