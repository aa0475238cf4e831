import{$ as i,Od as o}from"/assets/chunk-CEAQ3IWI.js";var l=t=>i()==="dnd"||!!o(t??"");export{l as a};
