// Node's own code uses the replacements, as graceful-fs and mock-fs expect.
const fs = require("node:fs");

const calls = [];
for (const name of ["open", "write", "close", "writeFileSync"]) {
  const usual = fs[name];
  fs[name] = (...args) => calls.push(name) && usual(...args);
}
fs.WriteStream = class Replaced extends fs.WriteStream {};
fs.appendFileSync("a", "text");
const stream = fs.createWriteStream("b").end("text");
stream.on("close", () => console.log(calls, stream.constructor.name));
