import { once } from "node:events";
import { text } from "node:stream/consumers";
import { pair } from "./parts/pair.mjs";

const [client, peer] = await pair({}, { allowHalfOpen: true });
client.end("question");
await once(peer.resume(), "end");
console.log(peer.readyState, peer.writable);
setTimeout(() => peer.end("late answer"), 10);
console.log(await text(client));
