import{U as t}from"/assets/chunk-5UKB3VIV.js";var p=r=>r?t.manage(r,"reports"):"/instance/reports";export{p as a};
