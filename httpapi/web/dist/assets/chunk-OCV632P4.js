import{Ef as t}from"/assets/chunk-PPZ6XP5E.js";var{texts:r}=await(t==="de"?import("/assets/settings-DC444TK3.js"):import("/assets/settings-53CSUO5K.js"));export{r as a};
