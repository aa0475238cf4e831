import{Sf as t}from"/assets/chunk-DMRFHD4I.js";var{texts:r}=await(t==="de"?import("/assets/settings-HXULKFTG.js"):import("/assets/settings-JJTHEJWQ.js"));export{r as a};
