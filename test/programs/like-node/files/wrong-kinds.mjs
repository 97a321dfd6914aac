import fs from "node:fs";
import { attempt } from "./parts/attempt.mjs";

fs.mkdirSync("folder");
fs.writeFileSync("folder/file", "x");
await attempt(
  () => fs.readFileSync("folder"),
  () => fs.writeFileSync("folder", "x"),
  () => fs.writeFileSync("new/", "x"),
  () => fs.readFileSync("folder/file/"),
  () => fs.readdirSync("folder/file"),
  () => fs.rmdirSync("folder"),
  () => fs.rmdirSync("folder/file"),
  () => fs.mkdirSync("folder/file/below"),
  () => fs.copyFileSync("folder", "copy"),
  () => fs.statSync("x".repeat(256)),
  () => fs.promises.rm("folder"),
);
