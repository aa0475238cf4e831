import{bg as o}from"/assets/chunk-5UKB3VIV.js";var{notifying:i}=await(o==="de"?import("/assets/notifying-PKPEQCMD.js"):import("/assets/notifying-WG7PH7RQ.js"));export{i as a};
