import{Ef as o}from"/assets/chunk-PPZ6XP5E.js";var{emojiTexts:e}=await(o==="de"?import("/assets/emoji-LMHALYRO.js"):import("/assets/emoji-JFH32QSZ.js"));export{e as a};
