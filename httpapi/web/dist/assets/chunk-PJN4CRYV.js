import{Ef as r}from"/assets/chunk-PPZ6XP5E.js";var{overrides:o}=await(r==="de"?import("/assets/overrides-7KRJ4MNO.js"):import("/assets/overrides-TASDXQ4C.js"));export{o as a};
