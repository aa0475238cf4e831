import{Sf as o}from"/assets/chunk-NACB77J4.js";var{replying:t}=await(o==="de"?import("/assets/replying-HSP7TY6R.js"):import("/assets/replying-C7LA425C.js"));export{t as a};
