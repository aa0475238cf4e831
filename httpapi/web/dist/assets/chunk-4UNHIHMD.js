import{Ef as o}from"/assets/chunk-CEAQ3IWI.js";var{replying:t}=await(o==="de"?import("/assets/replying-2HIADP2T.js"):import("/assets/replying-TDE22HUE.js"));export{t as a};
