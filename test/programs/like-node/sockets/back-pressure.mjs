import { once } from "node:events";
import { setTimeout as sleep } from "node:timers/promises";
import { pair } from "./parts/pair.mjs";

const [client, peer] = await pair();
console.log(client.write(Buffer.alloc(12 << 20)));
await sleep(30);
console.log(client.writableNeedDrain, client.writableLength);
let count = 0;
peer.on("data", (chunk) => {
  count += chunk.length;
});
await once(client, "drain");
client.end();
await once(peer, "end");
console.log(count, client.writableLength);
