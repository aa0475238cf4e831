import{Qa as i,fe as o}from"/assets/chunk-EB3UPPCF.js";var l=t=>i()==="dnd"||!!o(t??"");export{l as a};
