import{bg as o}from"/assets/chunk-EB3UPPCF.js";var{emojiTexts:e}=await(o==="de"?import("/assets/emoji-2XVAK7MU.js"):import("/assets/emoji-A65M6IRJ.js"));export{e as a};
