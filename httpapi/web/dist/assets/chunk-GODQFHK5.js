import{a as r}from"/assets/chunk-E2FL7D4Q.js";import{_b as o}from"/assets/chunk-OZDROBKS.js";function a(i){let{status:n}=i;return n===409?r.groupTaken:n===400?r.groupHint:o(i)}export{a};
