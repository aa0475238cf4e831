import"/assets/chunk-AVEZWFLJ.js";import"/assets/chunk-VRKJRYUD.js";import"/assets/chunk-65OXSCPZ.js";import"/assets/chunk-UZVISWGS.js";
