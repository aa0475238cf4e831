import{hj as t}from"/assets/chunk-I7JGL3OJ.js";var{texts:r}=await(t==="de"?import("/assets/settings-SU3SBWCJ.js"):import("/assets/settings-QBPPCA2P.js"));export{r as a};
