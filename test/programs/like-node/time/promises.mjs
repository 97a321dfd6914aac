import timers from "node:timers/promises";
import { promisify } from "node:util";

console.log(await timers.setTimeout(2, "a"), await timers.setImmediate("b"));
console.log(await promisify(setTimeout)(2, "c"), await promisify(setImmediate)("d"));
console.log(await timers.scheduler.wait(2), await timers.scheduler.yield());
let count = 0;
for await (const value of timers.setInterval(2, "e")) if (++count === 3 && value) break;
await timers
  .setTimeout(60_000, 0, { signal: AbortSignal.timeout(5) })
  .catch((error) => console.log(error.code, error.cause.name));
for (const options of [null, { signal: 1 }, { ref: 1 }])
  await timers.setTimeout(1, 0, options).catch((error) => console.log(error.code));
