import fs from "node:fs";
import { attempt } from "./parts/attempt.mjs";

fs.mkdirSync("a/inner", { recursive: true });
fs.writeFileSync("a/inner/file", "");
const folder = await fs.promises.opendir("a", { recursive: true });
for await (const entry of folder) console.log(entry.name, entry.isDirectory(), entry instanceof fs.Dirent);
const second = fs.opendirSync("a");
await attempt(
  () => folder.close(),
  () => [second.path, second instanceof fs.Dir, second.readSync().name, second.readSync(), second.closeSync()],
  () => second.readSync(),
);
fs.opendir("a", (_, third) => third.read((error, entry) => third.close(() => console.log(error, entry.name))));
