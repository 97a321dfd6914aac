import fs from "node:fs";
import { relative } from "node:path";

fs.mkdirSync("from/inner", { recursive: true });
for (const name of ["from/a", "from/inner/b", "from/skipped"]) fs.writeFileSync(name, name);
fs.symlinkSync("a", "from/link");
fs.utimesSync("from/a", 5, 5);
fs.cpSync("from", "to/one", { recursive: true, preserveTimestamps: true });
await fs.promises.cp("from", "to/two", {
  recursive: true,
  verbatimSymlinks: true,
  filter: async (path) => !/sk/.test(path),
});
console.log(fs.readdirSync("to", { recursive: true }).sort(), fs.statSync("to/one/a").mtimeMs);
console.log(relative(".", fs.readlinkSync("to/one/link")), fs.readlinkSync("to/two/link"));
fs.cp("from/link", "plain", { dereference: true }, (error) => console.log(error, fs.lstatSync("plain").isFile()));
