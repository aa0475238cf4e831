import{P as t}from"/assets/chunk-DMRFHD4I.js";var p=r=>r?t.manage(r,"reports"):"/instance/reports";export{p as a};
