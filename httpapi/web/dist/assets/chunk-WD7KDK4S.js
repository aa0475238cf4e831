import{bg as o}from"/assets/chunk-PH6TRGLD.js";var{bots:r}=await(o==="de"?import("/assets/bots-VGYW2JHH.js"):import("/assets/bots-ZLZ2KQIE.js"));export{r as a};
