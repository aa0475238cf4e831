import{bg as o}from"/assets/chunk-EB3UPPCF.js";var{layout:a}=await(o==="de"?import("/assets/layout-LQDN7UX5.js"):import("/assets/layout-ZTXKBI6R.js"));export{a};
