import{Ef as o}from"/assets/chunk-PPZ6XP5E.js";var{replying:t}=await(o==="de"?import("/assets/replying-37LXXNNQ.js"):import("/assets/replying-G32RAD2C.js"));export{t as a};
