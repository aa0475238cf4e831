import{Ef as t}from"/assets/chunk-BFRVJYAF.js";var{contacts:a}=await(t==="de"?import("/assets/contacts-4ADABETF.js"):import("/assets/contacts-HPS5KBJO.js"));export{a};
