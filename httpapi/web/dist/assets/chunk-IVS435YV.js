import{a as t}from"/assets/chunk-NZPUXKNB.js";import{wa as i}from"/assets/chunk-BFRVJYAF.js";function o(r){return r.status===400?t.groupHint:i(r)}export{o as a};
