import{a as r}from"/assets/chunk-YMUOTY4D.js";import{$b as o}from"/assets/chunk-3QDFG2K3.js";function a(i){let{status:n}=i;return n===409?r.groupTaken:n===400?r.groupHint:o(i)}export{a};
