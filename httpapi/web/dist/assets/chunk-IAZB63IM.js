import{bg as o}from"/assets/chunk-PH6TRGLD.js";var{emojiTexts:e}=await(o==="de"?import("/assets/emoji-OPXA6IKX.js"):import("/assets/emoji-3ODGR6WV.js"));export{e as a};
