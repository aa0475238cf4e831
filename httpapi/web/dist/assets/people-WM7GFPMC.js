import{a}from"/assets/chunk-F7ONSGAY.js";import"/assets/chunk-4WRYUUB5.js";import{$f as b}from"/assets/chunk-EB3UPPCF.js";import"/assets/chunk-ZNFPPSSF.js";export{a as CallPeople,b as shell};
