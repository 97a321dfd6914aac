// Packages such as graceful-fs wrap the functions of the module.
const fs = require("node:fs");
const { readFileSync } = fs;

fs.readFileSync = (...args) => `wrapped ${readFileSync(...args)}`;
fs.writeFileSync("a", "text");
console.log(require("node:fs").readFileSync("a"), fs.promises === require("node:fs/promises"));
console.log(typeof fs.realpath.native, fs.constants.O_APPEND > 0, fs.promises.constants === fs.constants);
new fs.ReadStream("a", { encoding: "utf8" }).on("data", console.log);
