import{a as t}from"/assets/chunk-O6XGW672.js";import{lc as i}from"/assets/chunk-PH6TRGLD.js";function o(r){return r.status===400?t.groupHint:i(r)}export{o as a};
