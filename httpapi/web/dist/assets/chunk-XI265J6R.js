import{bg as o}from"/assets/chunk-5UKB3VIV.js";var{polls:p}=await(o==="de"?import("/assets/polls-KPZPQQ2B.js"):import("/assets/polls-U6XPDS5Y.js"));export{p as a};
