import{a as t}from"/assets/chunk-6BQA6G4H.js";import{z as i}from"/assets/chunk-DP3WVNMP.js";function o(r){return r.status===400?t.groupHint:i(r)}export{o as a};
