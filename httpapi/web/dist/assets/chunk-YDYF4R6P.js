import{a as t}from"/assets/chunk-VAQGSMZQ.js";import{wa as i}from"/assets/chunk-PPZ6XP5E.js";function o(r){return r.status===400?t.groupHint:i(r)}export{o as a};
