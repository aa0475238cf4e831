import{a as e}from"/assets/chunk-2H56GXNX.js";var m=({name:o,kind:a})=>e.defaultRoles[a]??o;export{m as a};
