import{Sf as o}from"/assets/chunk-NACB77J4.js";var{emojiTexts:e}=await(o==="de"?import("/assets/emoji-36CRJPEK.js"):import("/assets/emoji-YGQD4UX3.js"));export{e as a};
