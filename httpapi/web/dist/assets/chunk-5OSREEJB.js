import{bg as t}from"/assets/chunk-EB3UPPCF.js";var{contacts:a}=await(t==="de"?import("/assets/contacts-ZG6MAIJN.js"):import("/assets/contacts-EPLRBCLB.js"));export{a};
