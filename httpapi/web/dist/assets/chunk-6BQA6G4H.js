import{b as a}from"/assets/chunk-HCTOUYRV.js";var n={...a.manage,...a.managing};export{n as a};
