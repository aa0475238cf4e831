import{a as r}from"/assets/chunk-WV6KMR5T.js";import{Rb as o}from"/assets/chunk-DPF6RRZX.js";function a(i){let{status:n}=i;return n===409?r.groupTaken:n===400?r.groupHint:o(i)}export{a};
