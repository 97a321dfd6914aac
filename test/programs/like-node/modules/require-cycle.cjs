exports.early = 1;
const other = require("./parts/cycle-b.cjs");
exports.late = 2;
console.log(other(), other.lost, this === exports, require.main === module);
console.log(module.id, module.loaded, module.children.length, module.paths[0] === `${__dirname}/node_modules`);
