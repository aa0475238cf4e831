import{P as t}from"/assets/chunk-NACB77J4.js";var p=r=>r?t.manage(r,"reports"):"/instance/reports";export{p as a};
