import{b as t}from"/assets/chunk-HCTOUYRV.js";var i=t.notifying;export{i as a};
