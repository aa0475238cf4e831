import{Ef as o}from"/assets/chunk-BFRVJYAF.js";var{joining:t}=await(o==="de"?import("/assets/joining-7LZXJMXE.js"):import("/assets/joining-L7ICXMTD.js"));export{t as a};
