import{a as r}from"/assets/chunk-I2HGROUH.js";import{Xb as o}from"/assets/chunk-PMAXS64G.js";function a(i){let{status:n}=i;return n===409?r.groupTaken:n===400?r.groupHint:o(i)}export{a};
