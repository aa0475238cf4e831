import{bg as o}from"/assets/chunk-EB3UPPCF.js";var{soundTexts:r}=await(o==="de"?import("/assets/sounds-PAQWJLPL.js"):import("/assets/sounds-PDUTJLJF.js"));export{r as a};
