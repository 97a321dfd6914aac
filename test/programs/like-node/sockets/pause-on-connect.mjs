import { createInterface } from "node:readline";
import { setTimeout as sleep } from "node:timers/promises";
import { pair } from "./parts/pair.mjs";

const [client, peer] = await pair({}, { pauseOnConnect: true });
client.end("één\r\ntwee\ndrie");
await sleep(30);
console.log(peer.bytesRead, peer.isPaused());
for await (const line of createInterface({ input: peer })) console.log(line);
