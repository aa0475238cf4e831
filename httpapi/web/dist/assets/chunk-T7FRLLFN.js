import{a as t}from"/assets/chunk-HJBCT2K5.js";import{hc as i}from"/assets/chunk-BTIOXAKS.js";function o(r){return r.status===400?t.groupHint:i(r)}export{o as a};
