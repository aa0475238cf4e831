import{bg as o}from"/assets/chunk-PH6TRGLD.js";var{joining:t}=await(o==="de"?import("/assets/joining-NGZFIDNF.js"):import("/assets/joining-XS22TZN6.js"));export{t as a};
