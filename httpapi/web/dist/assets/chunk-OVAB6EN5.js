import{Ef as o}from"/assets/chunk-PPZ6XP5E.js";var{forum:t}=await(o==="de"?import("/assets/forum-A5QWDXNK.js"):import("/assets/forum-Y626AENS.js"));export{t as a};
