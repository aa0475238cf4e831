import{Zi as t}from"/assets/chunk-J2CT77KQ.js";var{texts:r}=await(t==="de"?import("/assets/settings-EWV5NQAD.js"):import("/assets/settings-RCQN5XY6.js"));export{r as a};
