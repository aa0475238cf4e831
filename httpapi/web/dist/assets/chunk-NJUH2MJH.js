import{Ef as o}from"/assets/chunk-BFRVJYAF.js";var{polls:p}=await(o==="de"?import("/assets/polls-QEH5N3YL.js"):import("/assets/polls-Z4IGHSRC.js"));export{p as a};
