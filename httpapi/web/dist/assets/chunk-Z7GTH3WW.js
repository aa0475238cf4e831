import{U as t}from"/assets/chunk-EB3UPPCF.js";var p=r=>r?t.manage(r,"reports"):"/instance/reports";export{p as a};
