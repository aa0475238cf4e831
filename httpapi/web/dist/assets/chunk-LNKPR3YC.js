import{a as e}from"/assets/chunk-PSLMXUDV.js";var m=({name:o,kind:a})=>e.defaultRoles[a]??o;export{m as a};
