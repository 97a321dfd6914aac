// Packages read such data when they load, even of modules that they never call.
const left = /^(?:_|node:|(?:sys|punycode|wasi|domain|repl|process|trace_events)$)/;
console.log(Array.isArray(require("node:module").globalPaths));
for (const name of require("node:module").builtinModules.filter((one) => !left.test(one))) {
  const data = Object.entries(require(name)).filter(([key, value]) => typeof value === "object" && key[0] !== "_");
  console.log(name, `${data.map(([key]) => key).sort()}`);
}
