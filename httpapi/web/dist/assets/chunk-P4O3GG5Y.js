import{Ef as t}from"/assets/chunk-PPZ6XP5E.js";var{contacts:a}=await(t==="de"?import("/assets/contacts-7UHUUYCN.js"):import("/assets/contacts-JHBWQZSF.js"));export{a};
