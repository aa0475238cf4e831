import{a as r}from"/assets/chunk-FMTTQFQB.js";import{Tb as o}from"/assets/chunk-DKXO243F.js";function a(i){let{status:n}=i;return n===409?r.groupTaken:n===400?r.groupHint:o(i)}export{a};
