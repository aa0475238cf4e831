import{Ef as t}from"/assets/chunk-PPZ6XP5E.js";var{start:r}=await(t==="de"?import("/assets/start-RQPO54JR.js"):import("/assets/start-5RC7CL6W.js"));export{r as a};
