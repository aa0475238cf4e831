import{bg as o}from"/assets/chunk-5UKB3VIV.js";var{forum:t}=await(o==="de"?import("/assets/forum-5KN3BTUG.js"):import("/assets/forum-3X2QQ6YQ.js"));export{t as a};
