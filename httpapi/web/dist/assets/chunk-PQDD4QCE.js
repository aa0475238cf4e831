import{bg as t}from"/assets/chunk-5UKB3VIV.js";var{contacts:a}=await(t==="de"?import("/assets/contacts-BFES7YPN.js"):import("/assets/contacts-VOEJ5WCP.js"));export{a};
