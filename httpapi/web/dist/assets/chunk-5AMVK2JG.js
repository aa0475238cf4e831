import{Ef as o}from"/assets/chunk-BFRVJYAF.js";var{layout:a}=await(o==="de"?import("/assets/layout-T7OKVPAK.js"):import("/assets/layout-U3TK7IAJ.js"));export{a};
