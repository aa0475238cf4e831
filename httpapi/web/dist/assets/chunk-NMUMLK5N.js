import{bg as o}from"/assets/chunk-PH6TRGLD.js";var{soundTexts:r}=await(o==="de"?import("/assets/sounds-G7KAU6Q2.js"):import("/assets/sounds-WHDLBNGF.js"));export{r as a};
