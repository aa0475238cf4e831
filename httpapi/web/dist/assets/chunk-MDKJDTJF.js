import{Sf as t}from"/assets/chunk-NACB77J4.js";var{start:r}=await(t==="de"?import("/assets/start-ZQDNSKGD.js"):import("/assets/start-ULLF23DV.js"));export{r as a};
