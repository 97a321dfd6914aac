const path = require.resolve("./parts/legacy.cjs");
const first = require(path);
console.log(first === require("./parts/../parts/legacy.cjs"), require.cache[path].loaded);
delete require.cache[path];
console.log(first === require(path));
require.cache[path].exports = "a stand-in";
console.log(require(path), require.resolve("fs"), require.resolve("node:fs"), require("fs") === require("node:fs"));
console.log(require.resolve("./legacy.cjs", { paths: [`${__dirname}/parts`] }) === path);
