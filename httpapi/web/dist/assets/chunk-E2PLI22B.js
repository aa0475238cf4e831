import{bg as e}from"/assets/chunk-5UKB3VIV.js";var{emailText:a}=await(e==="de"?import("/assets/email-BMNSZ2FL.js"):import("/assets/email-NH7Z3LBE.js")),o=e==="de"?"de":"en";export{a,o as b};
