import{a as r}from"/assets/chunk-P2SOSFBG.js";import{_b as o}from"/assets/chunk-VFQTGVVC.js";function a(i){let{status:n}=i;return n===409?r.groupTaken:n===400?r.groupHint:o(i)}export{a};
