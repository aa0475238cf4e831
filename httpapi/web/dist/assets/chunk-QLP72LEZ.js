import{Sf as e}from"/assets/chunk-DMRFHD4I.js";var{emailText:a}=await(e==="de"?import("/assets/email-CUSSBG65.js"):import("/assets/email-UYMI7P3V.js")),o=e==="de"?"de":"en";export{a,o as b};
