import{bg as o}from"/assets/chunk-EB3UPPCF.js";var{raids:t}=await(o==="de"?import("/assets/raids-B5HAXDOU.js"):import("/assets/raids-Z4IET7OO.js"));export{t as a};
