import{bg as o}from"/assets/chunk-PH6TRGLD.js";var{polls:p}=await(o==="de"?import("/assets/polls-FJHDWERV.js"):import("/assets/polls-ADMID6EP.js"));export{p as a};
