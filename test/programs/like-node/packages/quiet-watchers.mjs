import fs from "node:fs";

fs.mkdirSync("watched/below", { recursive: true });
fs.writeFileSync("file", "");
const watchers = [fs.watch("watched", console.log), fs.watch("file", "utf8", console.log)];
fs.watch("file", { persistent: false });
fs.watchFile("file", console.log);
fs.writeFileSync("watched/below/deep", "");
fs.writeFileSync("beside", fs.readFileSync("file"));
try {
  fs.watch("missing");
} catch ({ code, syscall }) {
  console.log(code, syscall);
}
try {
  for await (const event of fs.promises.watch("file", { signal: AbortSignal.timeout(20) })) console.log(event);
} catch ({ name }) {
  console.log(name);
}
for (const watcher of watchers) watcher.on("close", () => console.log("closed")).close();
fs.unwatchFile("file");
