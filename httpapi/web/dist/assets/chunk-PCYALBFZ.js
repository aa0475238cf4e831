import{bg as o}from"/assets/chunk-PH6TRGLD.js";var{notifying:i}=await(o==="de"?import("/assets/notifying-EVN7QJGY.js"):import("/assets/notifying-XHJLSEDQ.js"));export{i as a};
