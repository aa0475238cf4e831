import{$i as t}from"/assets/chunk-P2H2FTLQ.js";var{texts:r}=await(t==="de"?import("/assets/settings-YH766JGV.js"):import("/assets/settings-O7ELCUIJ.js"));export{r as a};
