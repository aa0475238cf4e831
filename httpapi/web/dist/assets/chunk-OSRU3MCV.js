import{bg as o}from"/assets/chunk-5UKB3VIV.js";var{soundTexts:r}=await(o==="de"?import("/assets/sounds-W62WFY4K.js"):import("/assets/sounds-5UNETS4X.js"));export{r as a};
