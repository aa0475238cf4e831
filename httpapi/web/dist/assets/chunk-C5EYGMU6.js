import{Ef as o}from"/assets/chunk-BFRVJYAF.js";var{bots:r}=await(o==="de"?import("/assets/bots-GMW2IDCU.js"):import("/assets/bots-LFXZCLEE.js"));export{r as a};
