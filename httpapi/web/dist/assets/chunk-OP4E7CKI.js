import{$ as i,Od as o}from"/assets/chunk-PPZ6XP5E.js";var l=t=>i()==="dnd"||!!o(t??"");export{l as a};
