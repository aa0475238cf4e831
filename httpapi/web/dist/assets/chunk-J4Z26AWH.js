import{b as t}from"/assets/chunk-HCTOUYRV.js";var e=t.reportTexts;export{e as a};
