import{bg as o}from"/assets/chunk-PH6TRGLD.js";var{replying:t}=await(o==="de"?import("/assets/replying-YAX2BRE4.js"):import("/assets/replying-AXOXUWGC.js"));export{t as a};
