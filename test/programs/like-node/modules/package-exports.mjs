import { inner, load, required } from "./parts/package/index.js";

console.log(inner, required);
console.log((await load("own")).load === load);
await load("own/inner.js").catch(({ code }) => console.log(code));
