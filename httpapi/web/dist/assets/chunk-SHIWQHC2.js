import{a as t}from"/assets/chunk-PEE3PV7O.js";import{ic as i}from"/assets/chunk-GTBMBETG.js";function o(r){return r.status===400?t.groupHint:i(r)}export{o as a};
