import{$i as t}from"/assets/chunk-6TL5IFZH.js";var{texts:r}=await(t==="de"?import("/assets/settings-JDOBVT67.js"):import("/assets/settings-F65JR5IJ.js"));export{r as a};
