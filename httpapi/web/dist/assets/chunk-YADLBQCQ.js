import{Sf as o}from"/assets/chunk-DMRFHD4I.js";var{polls:p}=await(o==="de"?import("/assets/polls-32NZ7ENN.js"):import("/assets/polls-FUF4FQO6.js"));export{p as a};
