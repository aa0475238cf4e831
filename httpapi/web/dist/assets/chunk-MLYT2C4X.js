import{Zd as o,da as i}from"/assets/chunk-NACB77J4.js";var l=t=>i()==="dnd"||!!o(t??"");export{l as a};
