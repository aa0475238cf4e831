import{Ld as o,Pa as i}from"/assets/chunk-DP3WVNMP.js";var l=t=>i()==="dnd"||!!o(t??"");export{l as a};
