import fs from "node:fs";
import { attempt } from "./parts/attempt.mjs";

fs.writeFileSync("a", "abc");
await attempt(
  () => fs.readFileSync(undefined),
  () => fs.readFile(undefined, () => console.log("called")),
  () => fs.stat({}, () => console.log("called")),
  () => fs.writeFile("a", 7, () => console.log("called")),
  () => fs.readFile("a"),
  () => fs.promises.writeFile("a", { no: "text" }),
  () => fs.writeFileSync("a\0b", "x"),
  () => fs.readFileSync("a", "utf9"),
  () => fs.readSync(fs.openSync("a"), Buffer.alloc(2), 0, 3),
  () => fs.closeSync("3"),
  () => fs.chmodSync("a", "rw"),
  () => [fs.existsSync(undefined), fs.existsSync("a\0"), fs.readFileSync("a", "utf8")],
);
