import{Sf as t}from"/assets/chunk-NACB77J4.js";var{contacts:a}=await(t==="de"?import("/assets/contacts-U75RLPN3.js"):import("/assets/contacts-2SGK5KIH.js"));export{a};
