import{Ef as o}from"/assets/chunk-CEAQ3IWI.js";var{emojiTexts:e}=await(o==="de"?import("/assets/emoji-CL4B2DXF.js"):import("/assets/emoji-BFPTQRBF.js"));export{e as a};
