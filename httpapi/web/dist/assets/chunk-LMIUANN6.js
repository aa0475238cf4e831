import{bg as e}from"/assets/chunk-EB3UPPCF.js";var{emailText:a}=await(e==="de"?import("/assets/email-Z4VRFPW7.js"):import("/assets/email-UYE3UTHB.js")),o=e==="de"?"de":"en";export{a,o as b};
