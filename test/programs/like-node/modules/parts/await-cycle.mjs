import "../await-cycle.mjs";

console.log("inner begins");
await 0;
console.log("inner ends");
