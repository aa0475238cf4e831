import{b as e,c as t}from"/assets/chunk-HCTOUYRV.js";var o=e.emailText,m=t==="de"?"de":"en";export{o as a,m as b};
