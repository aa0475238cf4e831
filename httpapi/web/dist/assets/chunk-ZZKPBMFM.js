import{a as r}from"/assets/chunk-PASCNDSY.js";import{$b as o}from"/assets/chunk-OGGCQGDR.js";function a(i){let{status:n}=i;return n===409?r.groupTaken:n===400?r.groupHint:o(i)}export{a};
