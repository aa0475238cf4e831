import{b as t}from"/assets/chunk-HCTOUYRV.js";var c=t.contacts;export{c as a};
