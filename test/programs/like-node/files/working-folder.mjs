import fs from "node:fs";
import { basename, resolve } from "node:path";

fs.mkdirSync("a/b", { recursive: true });
process.chdir("a/b");
fs.writeFileSync("../file", "above");
console.log(basename(process.cwd()), basename(resolve("..")), fs.readdirSync(".."));
for (const path of ["missing", "../file"])
  try {
    process.chdir(path);
  } catch ({ code, syscall, dest }) {
    console.log(code, syscall, dest);
  }
