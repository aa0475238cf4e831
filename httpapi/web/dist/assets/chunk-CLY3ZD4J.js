import{Ef as o}from"/assets/chunk-PPZ6XP5E.js";var{polls:p}=await(o==="de"?import("/assets/polls-TXQT76QG.js"):import("/assets/polls-Z27N343U.js"));export{p as a};
