var t=/^(Arrow.+|Page.+|Home|End|\S)$/;function r(e){let o=e.currentTarget;!o.showPicker||e.ctrlKey||e.metaKey||e.altKey||!t.test(e.key)||(e.preventDefault(),o.showPicker())}export{r as a};
