import{Sf as t}from"/assets/chunk-DMRFHD4I.js";var{contacts:a}=await(t==="de"?import("/assets/contacts-KD5QSKYK.js"):import("/assets/contacts-IEMEI42Z.js"));export{a};
