import{Ef as o}from"/assets/chunk-BFRVJYAF.js";var{forum:t}=await(o==="de"?import("/assets/forum-WEXJNWZL.js"):import("/assets/forum-O4I5WM65.js"));export{t as a};
