import{a as t}from"/assets/chunk-2H56GXNX.js";import{hc as i}from"/assets/chunk-BQPCJX3Y.js";function o(r){return r.status===400?t.groupHint:i(r)}export{o as a};
