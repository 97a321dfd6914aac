import { Readable } from "node:stream";
import { finished } from "node:stream/promises";

const source = Readable.from(["one\n", "two\n"]);
source.pipe(process.stdout);
await finished(source);
await new Promise((resolve) => setTimeout(resolve, 1));
console.log("stdout stays open");
