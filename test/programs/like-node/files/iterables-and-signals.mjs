import fs from "node:fs/promises";
import { Readable } from "node:stream";
import { attempt } from "./parts/attempt.mjs";

async function* failing() {
  yield "kept";
  throw new RangeError("the source fails");
}
await attempt(
  () => fs.writeFile("a", Readable.from(["one", Buffer.from("two")])),
  () => fs.appendFile("a", ["21", "3f"], "hex"),
  () => fs.writeFile("a", "never", { signal: AbortSignal.abort() }),
  () => fs.readFile("a", { signal: AbortSignal.abort() }),
  () => fs.readFile("a", "utf8"),
  () => fs.writeFile("a", failing()),
  () => fs.readFile("a", "utf8"),
);
