import{b as t}from"/assets/chunk-HCTOUYRV.js";var o=t.emojiTexts;export{o as a};
