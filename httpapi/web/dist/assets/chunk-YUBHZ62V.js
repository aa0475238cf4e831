import{a as t}from"/assets/chunk-SN2EDZFE.js";import{lc as i}from"/assets/chunk-EB3UPPCF.js";function o(r){return r.status===400?t.groupHint:i(r)}export{o as a};
