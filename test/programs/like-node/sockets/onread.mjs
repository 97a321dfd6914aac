import { once } from "node:events";
import { pair } from "./parts/pair.mjs";

let seen = "";
const callback = (length, buffer) => {
  seen += buffer.toString("latin1", 0, length);
  setTimeout(() => client.resume(), 2);
  return false;
};
const [client, peer] = await pair({ onread: { buffer: Buffer.alloc(4), callback } });
client.on("data", () => console.log("no data event is due"));
peer.end("the quick brown fox");
await once(client, "close");
console.log(seen);
