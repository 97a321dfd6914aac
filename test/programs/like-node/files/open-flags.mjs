import fs from "node:fs";
import { attempt } from "./parts/attempt.mjs";

for (const flag of ["r", "r+", "rs+", "w", "w+", "wx", "a", "a+", "ax", "as", "rw", "rx"]) {
  fs.writeFileSync("a", "0123");
  let fd;
  await attempt(() => {
    fd = fs.openSync("a", flag);
    return fs.writeSync(fd, "x");
  });
  if (fd !== undefined) await attempt(() => fs.readSync(fd, Buffer.alloc(9), 0, 9, 0));
  console.log(flag, fs.readFileSync("a", "utf8"));
}
