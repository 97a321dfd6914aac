import fs from "node:fs/promises";

await fs.mkdir("from");
for (const name of ["from/a", "b"]) await fs.writeFile(name, name);
const recursive = true;
for (const args of [
  ["from", "to"],
  ["from", "from/in", { recursive }],
  ["from", "b", { recursive }],
  ["b", "from"],
  ["b", "b"],
  ["missing", "to"],
  ["b", "from/a", { force: false }],
  ["b", "from/a", { force: false, errorOnExist: true }],
])
  console.log(await fs.cp(...args).catch(({ code }) => code), await fs.readFile("from/a", "utf8"));
