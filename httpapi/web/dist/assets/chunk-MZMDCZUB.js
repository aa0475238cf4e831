var l=e=>e?.scrollIntoView({block:"center"});export{l as a};
