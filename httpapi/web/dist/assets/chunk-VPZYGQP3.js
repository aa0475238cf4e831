import{Ti as t}from"/assets/chunk-LTP3EJCW.js";var{texts:r}=await(t==="de"?import("/assets/settings-Q3D6SBIN.js"):import("/assets/settings-IP3GOPBK.js"));export{r as a};
