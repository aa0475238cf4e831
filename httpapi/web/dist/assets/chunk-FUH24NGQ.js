import{a as t}from"/assets/chunk-C572X6PT.js";import{hc as i}from"/assets/chunk-FFXFPBJ7.js";function o(r){return r.status===400?t.groupHint:i(r)}export{o as a};
