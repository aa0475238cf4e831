import{U as t}from"/assets/chunk-PH6TRGLD.js";var p=r=>r?t.manage(r,"reports"):"/instance/reports";export{p as a};
