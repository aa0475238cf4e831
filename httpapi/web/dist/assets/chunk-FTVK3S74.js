import{a as r}from"/assets/chunk-HF43SUH2.js";import{Xb as o}from"/assets/chunk-3F2WE4ZR.js";function a(i){let{status:n}=i;return n===409?r.groupTaken:n===400?r.groupHint:o(i)}export{a};
