import { createInterface } from "node:readline";
import { PassThrough } from "node:stream";
import { setTimeout as sleep } from "node:timers/promises";

const input = new PassThrough();
createInterface({ input, crlfDelay: 600 }).on("line", (line) => console.log([line]));
for (const gapMs of [1, 700]) {
  input.write("line\r");
  await sleep(gapMs);
  input.write("\n");
}
