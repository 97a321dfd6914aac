import "./slow.mjs";

console.log("after slow");
Promise.resolve().then(() => console.log("a microtask of after slow"));
