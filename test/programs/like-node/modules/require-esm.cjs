const counter = require("./parts/counter.mjs");

counter.increment();
console.log(counter.count, counter.__esModule, require("./parts/quoted.mjs").__esModule);
try {
  require("./parts/after-slow.mjs");
} catch (error) {
  console.log(error.code);
}
console.log(require("./parts/star-b.mjs").own);
import("./parts/after-slow.mjs").then(() => console.log("import can wait"));
