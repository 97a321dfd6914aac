import "./parts/quick.mjs";
import "./parts/throws.mjs";
import "./parts/slow.mjs";

console.log("never");
