import{a as o}from"/assets/chunk-I2HGROUH.js";var l=({name:e,isDefault:t})=>t&&o.defaultRoles[e]||e;export{l as a};
