import{bg as o}from"/assets/chunk-EB3UPPCF.js";var{polls:p}=await(o==="de"?import("/assets/polls-IJUK2MDH.js"):import("/assets/polls-FSDO65AX.js"));export{p as a};
