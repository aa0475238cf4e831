import{a as r}from"/assets/chunk-MVYEVD4O.js";import{Rb as o}from"/assets/chunk-QN63KS2Q.js";function a(i){let{status:n}=i;return n===409?r.groupTaken:n===400?r.groupHint:o(i)}export{a};
