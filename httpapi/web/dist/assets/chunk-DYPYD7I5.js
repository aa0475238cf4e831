import{Qa as i,fe as o}from"/assets/chunk-5UKB3VIV.js";var l=t=>i()==="dnd"||!!o(t??"");export{l as a};
