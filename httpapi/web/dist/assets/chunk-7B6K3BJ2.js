import{Ef as o}from"/assets/chunk-BFRVJYAF.js";var{emojiTexts:e}=await(o==="de"?import("/assets/emoji-4HCB2JY7.js"):import("/assets/emoji-JMVGYYN6.js"));export{e as a};
