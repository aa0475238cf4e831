import{a as t}from"/assets/chunk-DZKBWW3K.js";import{Aa as i}from"/assets/chunk-NACB77J4.js";function o(r){return r.status===400?t.groupHint:i(r)}export{o as a};
