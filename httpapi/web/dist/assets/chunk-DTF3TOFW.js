import{bg as o}from"/assets/chunk-PH6TRGLD.js";var{layout:a}=await(o==="de"?import("/assets/layout-DT6HE5ZI.js"):import("/assets/layout-Q63QADCK.js"));export{a};
