import{a as t}from"/assets/chunk-KB2H6G6X.js";import{lc as i}from"/assets/chunk-5UKB3VIV.js";function o(r){return r.status===400?t.groupHint:i(r)}export{o as a};
