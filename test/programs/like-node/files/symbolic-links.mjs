import fs from "node:fs";
import { relative } from "node:path";
import { attempt } from "./parts/attempt.mjs";

fs.mkdirSync("deep/folder", { recursive: true });
for (const [path, target] of Object.entries({ short: "deep/folder", dangling: "mäde", loop: "loop" }))
  fs.symlinkSync(target, path);
fs.writeFileSync("short/../file", "beside the target");
console.log(fs.readdirSync("deep"), relative(".", fs.realpathSync("short")), fs.readlinkSync("short"));
console.log(fs.existsSync("dangling"), fs.lstatSync("dangling").size, fs.statSync("short").isDirectory());
await attempt(
  () => fs.writeFileSync("dangling", "x", { flag: "wx" }),
  () => [fs.writeFileSync("dangling", "through"), fs.readFileSync("mäde", "utf8")],
  () => fs.readFileSync("loop"),
  () => fs.statSync("loop", { throwIfNoEntry: false }),
  () => fs.readlinkSync("deep"),
  () => [fs.rmSync("short", { recursive: true }), fs.existsSync("deep/folder")],
);
