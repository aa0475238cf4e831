import{Qa as i,fe as o}from"/assets/chunk-PH6TRGLD.js";var l=t=>i()==="dnd"||!!o(t??"");export{l as a};
