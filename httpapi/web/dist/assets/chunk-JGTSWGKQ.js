import{bg as o}from"/assets/chunk-5UKB3VIV.js";var{emojiTexts:e}=await(o==="de"?import("/assets/emoji-MLVN6AOP.js"):import("/assets/emoji-DRMEJXAJ.js"));export{e as a};
