import{a as o}from"/assets/chunk-PEE3PV7O.js";var l=({name:e,isDefault:t})=>t&&o.defaultRoles[e]||e;export{l as a};
