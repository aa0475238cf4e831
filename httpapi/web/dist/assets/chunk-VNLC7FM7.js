import{a as e}from"/assets/chunk-C572X6PT.js";var m=({name:o,kind:a})=>e.defaultRoles[a]??o;export{m as a};
