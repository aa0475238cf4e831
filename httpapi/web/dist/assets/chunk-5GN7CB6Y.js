import{a as t}from"/assets/chunk-ZMAJAJP3.js";import{ic as i}from"/assets/chunk-I7JGL3OJ.js";function o(r){return r.status===400?t.groupHint:i(r)}export{o as a};
