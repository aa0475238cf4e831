import{Ef as o}from"/assets/chunk-BFRVJYAF.js";var{notifying:i}=await(o==="de"?import("/assets/notifying-F3HFY43M.js"):import("/assets/notifying-I7WCF37Q.js"));export{i as a};
