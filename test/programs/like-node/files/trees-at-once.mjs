import fs from "node:fs";

const recursive = true;
fs.mkdirSync("from/inner", { recursive });
fs.writeFileSync("from/inner/large", "x".repeat(600_000));
fs.writeFileSync("b", "b");
for (const args of [
  ["from", "new/to", { recursive }],
  ["b", "new/to/inner/large"],
  ["from", "to"],
  ["from", "from/in", { recursive }],
  ["from", "b", { recursive }],
  ["b", "from"],
  ["b", "b"],
  ["missing", "to"],
])
  try {
    fs.cpSync(...args);
  } catch ({ code }) {
    console.log(code);
  }
console.log(fs.readdirSync("new", { recursive }), fs.readFileSync("new/to/inner/large", "utf8"));
console.log(fs.readdirSync("new", { recursive, withFileTypes: true }).map((entry) => entry.parentPath));
console.log((await fs.promises.readFile("from/inner/large")).length);
fs.rmSync("new", { recursive });
fs.readFile("from/inner/large", (_, { length }) => console.log(length, fs.existsSync("new")));
