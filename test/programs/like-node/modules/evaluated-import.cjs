// TypeORM hides import() from TypeScript in this way.
const { join } = require("node:path");

const load = new Function("name", "return import(name)");
const main = async () => {
  const counter = await load(join(__dirname, "parts/counter.mjs"));
  const plain = await import("./parts/counter.mjs");
  console.log(
    Object.keys(counter),
    counter.increment === plain.increment,
    counter === (await load("./parts/counter.mjs")),
  );
  counter.increment();
  console.log(counter.count, counter === (await require("./parts/hidden-import.cjs")("./counter.mjs")));
  console.log(counter === (await Function("return path => import(path)")()("./parts/counter.mjs")));
  console.log((await load("node:path")).sep, Object.keys(await load("./parts/slow.mjs")));
  console.log(await load("./parts/missing.mjs").catch(({ code }) => code));
};
main();
