import{a as r}from"/assets/chunk-LOU74L3K.js";import{$b as o}from"/assets/chunk-6TL5IFZH.js";function a(i){let{status:n}=i;return n===409?r.groupTaken:n===400?r.groupHint:o(i)}export{a};
