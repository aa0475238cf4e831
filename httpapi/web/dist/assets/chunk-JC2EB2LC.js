import{a as o}from"/assets/chunk-4W6TW2XP.js";var l=({name:e,isDefault:t})=>t&&o.defaultRoles[e]||e;export{l as a};
