import "./slow.mjs";

console.log("also after slow");
