import{Ef as o}from"/assets/chunk-PPZ6XP5E.js";var{previews:t}=await(o==="de"?import("/assets/previews-XHMDQTTG.js"):import("/assets/previews-SDY44E7V.js"));export{t as a};
