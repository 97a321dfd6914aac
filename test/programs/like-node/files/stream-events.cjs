const fs = require("node:fs");

const logged = (stream, events) => {
  for (const event of events) stream.on(event, (value) => console.log(event, value?.length ?? value?.code ?? ""));
  return stream;
};
const out = logged(fs.createWriteStream("a", { highWaterMark: 4 }), ["open", "ready", "drain", "finish", "close"]);
console.log(out.write("0123456789"), out.pending);
out.once("drain", () => out.end("abc"));
out.on("close", () => {
  console.log(out.bytesWritten);
  const read = logged(fs.createReadStream("a", { highWaterMark: 5 }), ["open", "data", "end", "close"]);
  read.on("close", () => logged(fs.createReadStream("missing"), ["open", "error", "close"]));
});
