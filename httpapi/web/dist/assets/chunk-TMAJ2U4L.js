import{Sf as t}from"/assets/chunk-NACB77J4.js";var{texts:r}=await(t==="de"?import("/assets/settings-LSMD5YKC.js"):import("/assets/settings-QUG3SZ5T.js"));export{r as a};
