import { createHash } from "node:crypto";
import fs from "node:fs";
import { pipeline } from "node:stream/promises";
import { createGunzip, createGzip } from "node:zlib";

fs.writeFileSync("plain", Array.from({ length: 40_000 }, (_, at) => at * at).join());
await pipeline(fs.createReadStream("plain"), createGzip(), fs.createWriteStream("packed", { flush: true }));
await pipeline(fs.createReadStream("packed"), createGunzip(), fs.createWriteStream("plain", { flags: "a" }));
console.log(createHash("sha1").update(fs.readFileSync("plain")).digest("hex"));
