function i(a){let t=Math.max(0,Math.floor(a)),o=s=>String(s).padStart(2,"0"),r=Math.floor(t/3600),n=Math.floor(t/60)%60;return r?`${r}:${o(n)}:${o(t%60)}`:`${n}:${o(t%60)}`}export{i as a};
