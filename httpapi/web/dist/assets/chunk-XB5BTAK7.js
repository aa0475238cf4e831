import{$ as i,Od as o}from"/assets/chunk-BFRVJYAF.js";var l=t=>i()==="dnd"||!!o(t??"");export{l as a};
