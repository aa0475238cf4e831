import{Zd as o,da as i}from"/assets/chunk-DMRFHD4I.js";var l=t=>i()==="dnd"||!!o(t??"");export{l as a};
