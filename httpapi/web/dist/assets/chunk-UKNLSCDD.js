import{Ef as o}from"/assets/chunk-CEAQ3IWI.js";var{notifying:i}=await(o==="de"?import("/assets/notifying-QU7QUBKL.js"):import("/assets/notifying-M7UDOJRM.js"));export{i as a};
