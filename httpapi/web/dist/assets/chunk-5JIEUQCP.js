import{a as e}from"/assets/chunk-HJBCT2K5.js";var m=({name:o,kind:a})=>e.defaultRoles[a]??o;export{m as a};
