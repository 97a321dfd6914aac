#!/usr/bin/env node
implicit = 010;
with (Math) console.log(max(implicit, 2), globalThis.implicit);
console.log((function () { return typeof this; })(), arguments[2] === module);
return;
console.log("never");
