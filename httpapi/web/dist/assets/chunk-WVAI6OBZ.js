import{a as r}from"/assets/chunk-7H4C47AT.js";import{_b as o}from"/assets/chunk-KYIZLH4L.js";function a(i){let{status:n}=i;return n===409?r.groupTaken:n===400?r.groupHint:o(i)}export{a};
