import{b as t}from"/assets/chunk-HCTOUYRV.js";var s=t.soundTexts;export{s as a};
