import{a as o}from"/assets/chunk-HF43SUH2.js";var l=({name:e,isDefault:t})=>t&&o.defaultRoles[e]||e;export{l as a};
