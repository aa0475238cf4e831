import{$i as t}from"/assets/chunk-QUAWA3FJ.js";var{texts:r}=await(t==="de"?import("/assets/settings-35PHFBB5.js"):import("/assets/settings-UQBHXJRN.js"));export{r as a};
