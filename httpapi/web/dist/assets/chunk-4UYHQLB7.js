import{bg as o}from"/assets/chunk-EB3UPPCF.js";var{bots:r}=await(o==="de"?import("/assets/bots-LUQRQXS6.js"):import("/assets/bots-XJ3DMHDL.js"));export{r as a};
