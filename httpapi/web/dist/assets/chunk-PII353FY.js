import{a as r}from"/assets/chunk-AHRL772G.js";import{$b as o}from"/assets/chunk-5LP4FX44.js";function a(i){let{status:n}=i;return n===409?r.groupTaken:n===400?r.groupHint:o(i)}export{a};
