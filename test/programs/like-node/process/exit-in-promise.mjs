import { writeFile } from "node:fs/promises";

process.on("exit", (code) => console.log("exit", code));
const work = async () => {
  await writeFile("a", "x");
  process.exit("4");
};
await work().catch(() => console.log("never"));
