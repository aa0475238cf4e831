import{bg as o}from"/assets/chunk-5UKB3VIV.js";var{roleTexts:r}=await(o==="de"?import("/assets/roles-K45ZKLHR.js"):import("/assets/roles-YGVF74K6.js"));export{r as a};
