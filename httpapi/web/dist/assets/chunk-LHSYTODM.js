import{L as t}from"/assets/chunk-DP3WVNMP.js";var p=r=>r?t.manage(r,"reports"):"/instance/reports";export{p as a};
