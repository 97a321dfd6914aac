import * as all from "./parts/counter.mjs";

console.log(Object.keys(all), Object.getPrototypeOf(all), Object.prototype.toString.call(all));
console.log(Reflect.set(all, "count", 1), Reflect.set(all, "added", 1), Reflect.deleteProperty(all, "count"));
console.log(all === (await import("./parts/counter.mjs")), { ...all }.count);
