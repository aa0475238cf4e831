import{Ef as o}from"/assets/chunk-PPZ6XP5E.js";var{roleTexts:r}=await(o==="de"?import("/assets/roles-ADJHQDI4.js"):import("/assets/roles-YJXBC7QX.js"));export{r as a};
