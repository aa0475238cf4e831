import{Ef as t}from"/assets/chunk-BFRVJYAF.js";var{texts:r}=await(t==="de"?import("/assets/settings-JMDFBHCH.js"):import("/assets/settings-PUTG3B44.js"));export{r as a};
