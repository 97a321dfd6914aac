console.log(
  "sees",
  Object.keys(require("../require-cycle.cjs")),
  require.main === module,
  module.parent === require.main,
);
module.exports = () => "replaced";
exports.lost = true;
