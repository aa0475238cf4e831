import{a as r}from"/assets/chunk-4W6TW2XP.js";import{Xb as o}from"/assets/chunk-RJWQCOCU.js";function a(i){let{status:n}=i;return n===409?r.groupTaken:n===400?r.groupHint:o(i)}export{a};
