import{$i as t}from"/assets/chunk-OGGCQGDR.js";var{texts:r}=await(t==="de"?import("/assets/settings-OAIMRTKR.js"):import("/assets/settings-U6PGQXBI.js"));export{r as a};
