import{Sf as o}from"/assets/chunk-NACB77J4.js";var{forum:t}=await(o==="de"?import("/assets/forum-HSCY64FL.js"):import("/assets/forum-YHHSCHAS.js"));export{t as a};
