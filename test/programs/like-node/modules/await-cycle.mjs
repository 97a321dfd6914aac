import "./parts/await-cycle.mjs";

console.log("outer");
const results = await Promise.allSettled([import("./parts/rejects.mjs"), import("./parts/quick.mjs")]);
console.log(results.map(({ status }) => status));
