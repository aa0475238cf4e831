import{Ef as o}from"/assets/chunk-CEAQ3IWI.js";var{forum:t}=await(o==="de"?import("/assets/forum-N4QX262G.js"):import("/assets/forum-UL3RGBU3.js"));export{t as a};
