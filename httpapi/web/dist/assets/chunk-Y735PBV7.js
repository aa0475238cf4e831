import{bg as o}from"/assets/chunk-EB3UPPCF.js";var{joining:t}=await(o==="de"?import("/assets/joining-2WLVOAQA.js"):import("/assets/joining-MUKIA66O.js"));export{t as a};
