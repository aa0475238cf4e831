import{Ef as o}from"/assets/chunk-PPZ6XP5E.js";var{notifying:i}=await(o==="de"?import("/assets/notifying-MINH2Y5M.js"):import("/assets/notifying-JSCNFNHI.js"));export{i as a};
