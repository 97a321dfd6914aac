import { open } from "node:fs/promises";
import { text } from "node:stream/consumers";
import { pipeline } from "node:stream/promises";

const written = await open("a", "w");
await pipeline(["one\r\n", "two\n", "three"], written.createWriteStream());
console.log(written.fd);
for await (const line of (await open("a")).readLines()) console.log(line);
const kept = await open("a");
console.log(await text(kept.createReadStream({ start: 5, end: 7, autoClose: false })), kept.fd > 0);
await kept.close();
