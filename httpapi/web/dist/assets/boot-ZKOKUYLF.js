import{e as o}from"/assets/chunk-HCTOUYRV.js";import"/assets/chunk-UZVISWGS.js";var t=3e3;o().then(()=>import("/assets/main-S4YBYGFD.js"),()=>setTimeout(()=>location.reload(),t));
