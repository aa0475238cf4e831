import{a as r}from"/assets/chunk-CVTYEYMJ.js";import{$b as o}from"/assets/chunk-QUAWA3FJ.js";function a(i){let{status:n}=i;return n===409?r.groupTaken:n===400?r.groupHint:o(i)}export{a};
