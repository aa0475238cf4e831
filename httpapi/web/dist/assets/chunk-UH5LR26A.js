import{Ef as o}from"/assets/chunk-BFRVJYAF.js";var{replying:t}=await(o==="de"?import("/assets/replying-HVF2BXBI.js"):import("/assets/replying-JRKOF4BT.js"));export{t as a};
