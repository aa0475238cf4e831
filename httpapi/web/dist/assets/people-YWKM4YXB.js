import{a}from"/assets/chunk-XLFHRNOI.js";import"/assets/chunk-5IGECEGB.js";import{$f as b}from"/assets/chunk-5UKB3VIV.js";import"/assets/chunk-ZNFPPSSF.js";export{a as CallPeople,b as shell};
