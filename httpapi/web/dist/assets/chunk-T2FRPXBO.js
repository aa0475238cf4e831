import{Ef as o}from"/assets/chunk-PPZ6XP5E.js";var{bots:r}=await(o==="de"?import("/assets/bots-FC3ADCML.js"):import("/assets/bots-TLPNLKTO.js"));export{r as a};
