import{Sf as e}from"/assets/chunk-NACB77J4.js";var{emailText:a}=await(e==="de"?import("/assets/email-WH6SUVGU.js"):import("/assets/email-XZGZIBGH.js")),o=e==="de"?"de":"en";export{a,o as b};
