var o=e=>e.normalize("NFD").replace(new RegExp("\\p{M}","gu"),"").toLocaleLowerCase(),s=(e,n)=>e.some(r=>o(r??"").includes(o(n.trim())));export{s as a};
