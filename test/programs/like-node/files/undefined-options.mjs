import fs from "node:fs";
import { attempt } from "./parts/attempt.mjs";

fs.writeFileSync("a", "abc", null);
const fd = fs.openSync("a", "r+", undefined);
await attempt(
  () => fs.mkdirSync("b", null),
  () => fs.mkdirSync("./c/../d/e/", { recursive: true, mode: undefined }) !== undefined,
  () => fs.readdirSync("d", null),
  () => fs.readSync(fd, Buffer.alloc(2), null),
  () => fs.readSync(fd, Buffer.alloc(4), 1, 3, null),
  () => fs.writeSync(fd, Buffer.from("xyz"), undefined, undefined, 0),
  () => fs.writeSync(fd, ""),
  () => fs.ftruncateSync(fd, undefined),
  () => fs.accessSync("a", undefined),
  () => fs.promises.rm("a/below", { force: true }),
  () => fs.promises.rm("b", { recursive: true, maxRetries: 3 }),
);
