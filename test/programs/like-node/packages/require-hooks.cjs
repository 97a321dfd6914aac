const Module = require("node:module");
const { basename } = require("node:path");
const { _load, _resolveFilename } = Module;
const original = Module.prototype.require;
Module._resolveFilename = (name, ...rest) => _resolveFilename(name.replace("@app", `${__dirname}/parts`), ...rest);
Module._load = (name, parent, isMain) => {
  console.log("load", name, basename(parent.filename), isMain);
  return name === "virtual" ? 7 : _load(name, parent, isMain);
};
Module.prototype.require = function (name) {
  return { by: basename(this.filename), exports: original.call(this, name) };
};
console.log(JSON.stringify([require("@app/outer.cjs"), require("virtual"), require("node:os").exports.EOL]));
console.log(basename(require.resolve("@app/outer.cjs")), Module.createRequire(__filename)("virtual"));
try {
  require("@app/missing");
} catch (error) {
  console.log(error.code);
}
