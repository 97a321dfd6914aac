import fs from "node:fs";
import { attempt } from "./parts/attempt.mjs";

fs.writeFileSync("a", "short", { mode: 0o700 });
fs.writeFileSync("b", "a longer text");
await attempt(
  () => fs.copyFileSync("a", "b", fs.constants.COPYFILE_EXCL),
  () => fs.promises.copyFile("a", "b"),
  () => fs.copyFileSync("a", "a"),
  () => fs.copyFileSync("a", "no/b"),
);
console.log(fs.readFileSync("a", "utf8"), fs.readFileSync("b", "utf8"), fs.statSync("b").mode.toString(8));
