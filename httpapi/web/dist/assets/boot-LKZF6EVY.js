import{e as o}from"/assets/chunk-65OXSCPZ.js";import"/assets/chunk-UZVISWGS.js";var t=3e3;o().then(()=>import("/assets/main-JP3B6RTK.js"),()=>setTimeout(()=>location.reload(),t));
