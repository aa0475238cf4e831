import{a}from"/assets/chunk-DGJTEJ3J.js";import"/assets/chunk-HORBTZ25.js";import{$f as b}from"/assets/chunk-PH6TRGLD.js";import"/assets/chunk-ZNFPPSSF.js";export{a as CallPeople,b as shell};
