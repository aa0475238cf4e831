import{bg as e}from"/assets/chunk-PH6TRGLD.js";var{emailText:a}=await(e==="de"?import("/assets/email-FNB6WUWN.js"):import("/assets/email-JUXMN2YX.js")),o=e==="de"?"de":"en";export{a,o as b};
