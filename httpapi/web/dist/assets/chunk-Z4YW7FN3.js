import{bg as o}from"/assets/chunk-PH6TRGLD.js";var{factors:r}=await(o==="de"?import("/assets/factors-4NWDRUZD.js"):import("/assets/factors-VJ3K52AB.js"));export{r as a};
