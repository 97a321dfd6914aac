import { once } from "node:events";
import fs from "node:fs";
import { open } from "node:fs/promises";

fs.writeFileSync("a", "0123456789");
const patching = fs.createWriteStream("a", { flags: "r+", start: 4 });
patching.cork();
for (const part of ["x", "y", "z"]) patching.write(part);
await once(patching.end(), "close");
console.log(fs.readFileSync("a", "utf8"));
console.log((await once(fs.createWriteStream("a", { flags: "wx" }), "error"))[0].code);
console.log((await once(fs.createReadStream(".").resume(), "error"))[0].code);
const handle = await open("a");
const stream = handle.createReadStream();
await Promise.all([handle.close(), once(stream, "close")]);
console.log(stream.destroyed);
