import{a as o}from"/assets/chunk-ZMAJAJP3.js";var l=({name:e,isDefault:t})=>t&&o.defaultRoles[e]||e;export{l as a};
