import{bg as o}from"/assets/chunk-EB3UPPCF.js";var{forum:t}=await(o==="de"?import("/assets/forum-N4V5LKUX.js"):import("/assets/forum-BWDBE3MV.js"));export{t as a};
