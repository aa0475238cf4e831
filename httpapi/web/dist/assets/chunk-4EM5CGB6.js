import{Sf as o}from"/assets/chunk-DMRFHD4I.js";var{emojiTexts:e}=await(o==="de"?import("/assets/emoji-WVHUDY5S.js"):import("/assets/emoji-AHWLNPFH.js"));export{e as a};
