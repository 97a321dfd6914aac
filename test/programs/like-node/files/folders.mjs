import fs from "node:fs";
import { basename } from "node:path";
import { attempt } from "./parts/attempt.mjs";

console.log(basename(fs.mkdirSync("a/b/c", { recursive: true })), fs.mkdirSync("a/b", { recursive: true }));
fs.writeFileSync("a/b/file", "");
console.log(fs.readdirSync("a", { recursive: true }).sort());
console.log(fs.readdirSync("a/b", { withFileTypes: true }).map((one) => [one.name, one.parentPath, one.isFile()]));
await attempt(
  () => fs.mkdirSync("a"),
  () => fs.mkdirSync("a/b/file", { recursive: true }),
  () => fs.mkdirSync("a/b/file/below", { recursive: true }),
  () => fs.rmdirSync("a/b/c/."),
  () => fs.mkdtempSync("a/temp-").length,
  () => fs.rmSync("a", { recursive: true }),
  () => [fs.rmSync("a", { force: true }), fs.existsSync("a")],
);
