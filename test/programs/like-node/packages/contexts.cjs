// Next.js reads its manifests in a new context, and Parse Server runs regular expressions in one.
const vm = require("node:vm");

const sandbox = { input: 2 };
console.log(vm.runInNewContext("globalThis.output = input * 2; typeof process", sandbox), Reflect.ownKeys(sandbox));
console.log(sandbox, vm.isContext(sandbox), vm.createContext(sandbox) === sandbox);
console.log(new vm.Script("[] instanceof Array && Date.now()").runInNewContext({ Date: { now: () => 7 } }));
console.log(vm.runInNewContext("({})") instanceof Object, vm.runInNewContext("typeof Date.now()", Object.freeze({})));
try {
  vm.runInNewContext("eval('1')", {}, { contextCodeGeneration: { strings: false } });
} catch (error) {
  console.log(error.name);
}
vm.runInContext("Promise.resolve(3).then(log)", vm.createContext({ log: console.log }));
