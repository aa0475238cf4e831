import{a as t}from"/assets/chunk-SV7T542E.js";import{Aa as i}from"/assets/chunk-DMRFHD4I.js";function o(r){return r.status===400?t.groupHint:i(r)}export{o as a};
