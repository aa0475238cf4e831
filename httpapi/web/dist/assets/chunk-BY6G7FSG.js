import{bg as t}from"/assets/chunk-PH6TRGLD.js";var{contacts:a}=await(t==="de"?import("/assets/contacts-LNOIS3ZI.js"):import("/assets/contacts-VPIPHG5X.js"));export{a};
