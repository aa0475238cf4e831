import{Ef as t}from"/assets/chunk-CEAQ3IWI.js";var{contacts:a}=await(t==="de"?import("/assets/contacts-B5UQG5HX.js"):import("/assets/contacts-YS72LFIU.js"));export{a};
