import "./parts/after-slow.mjs";
import "./parts/quick.mjs";
import "./parts/also-after-slow.mjs";

console.log("main");
for await (const value of [Promise.resolve(1), 2]) console.log(value);
