import{Ti as t}from"/assets/chunk-KYIZLH4L.js";var{texts:r}=await(t==="de"?import("/assets/settings-OX7OWRWC.js"):import("/assets/settings-IHZO4YVE.js"));export{r as a};
