import fs from "node:fs";
import { attempt } from "./parts/attempt.mjs";

const unary = ["readFile", "open", "stat", "lstat", "access", "readdir", "unlink", "rmdir", "readlink", "truncate"];
for (const name of [...unary, "mkdir", "statfs", "rm"])
  await attempt(
    () => fs[`${name}Sync`]("no/such"),
    () => fs.promises[name]("no/such"),
  );
for (const name of ["rename", "link", "copyFile", "symlink"]) await attempt(() => fs.promises[name]("no", "no/such"));
await attempt(
  () => fs.promises.opendir("no"),
  () => fs.chmodSync("no", 0o600),
  () => fs.utimesSync("no", 1, 1),
  () => fs.promises.realpath("no"),
  () => fs.readFileSync(""),
);
