import{bg as o}from"/assets/chunk-PH6TRGLD.js";var{forum:t}=await(o==="de"?import("/assets/forum-ESVWNKT5.js"):import("/assets/forum-ETEO22ZH.js"));export{t as a};
