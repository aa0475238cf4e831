import{a as t}from"/assets/chunk-PSLMXUDV.js";import{ic as i}from"/assets/chunk-BY6HGBWU.js";function o(r){return r.status===400?t.groupHint:i(r)}export{o as a};
