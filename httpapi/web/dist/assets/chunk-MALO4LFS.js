import{b as t}from"/assets/chunk-HCTOUYRV.js";var o=t.calling;export{o as a};
