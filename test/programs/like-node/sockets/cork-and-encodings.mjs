import { buffer } from "node:stream/consumers";
import { pair } from "./parts/pair.mjs";

const [client, peer] = await pair();
client.cork();
for (const encoding of ["hex", "base64", "utf16le", "latin1"]) client.write("cafe", encoding);
client.write(new Uint8Array([1, 2]));
console.log(client.writableCorked, client.bytesWritten);
client.end();
console.log((await buffer(peer)).toString("hex"));
