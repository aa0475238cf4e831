import{Ef as o}from"/assets/chunk-PPZ6XP5E.js";var{joining:t}=await(o==="de"?import("/assets/joining-Q7O5UKG2.js"):import("/assets/joining-H6CEIWKE.js"));export{t as a};
