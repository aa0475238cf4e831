import{bg as o}from"/assets/chunk-5UKB3VIV.js";var{bots:r}=await(o==="de"?import("/assets/bots-WGI5EJ23.js"):import("/assets/bots-BBSWMLF2.js"));export{r as a};
