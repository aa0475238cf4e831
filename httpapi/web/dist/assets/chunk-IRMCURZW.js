import{a as t}from"/assets/chunk-2QAEABJT.js";import{wa as i}from"/assets/chunk-CEAQ3IWI.js";function o(r){return r.status===400?t.groupHint:i(r)}export{o as a};
