const Module = require("node:module");
const { _nodeModulePaths } = Module;
console.log(_nodeModulePaths("/a/node_modules/b"), Object.keys(require.extensions).slice(0, 3));
const made = { id: __filename, filename: __filename, paths: _nodeModulePaths(__dirname) };
console.log(Module._resolveFilename("pino", made) === require.resolve("pino"), Module._resolveFilename("fs", made));
Module._nodeModulePaths = (folder) => [`${__dirname}/parts/added`, ..._nodeModulePaths(folder)];
module.paths = Module._nodeModulePaths(__dirname);
console.log(require("extra.cjs"), require("node:inspector").url());
