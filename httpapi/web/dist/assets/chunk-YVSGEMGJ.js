import{Ef as o}from"/assets/chunk-CEAQ3IWI.js";var{polls:p}=await(o==="de"?import("/assets/polls-Y7XY6TP2.js"):import("/assets/polls-LDXWYMRC.js"));export{p as a};
