import { once } from "node:events";
import { pair } from "./parts/pair.mjs";

const [client, peer] = await pair();
let beats = 0;
const beat = setInterval(() => (++beats < 8 ? peer.write(".") : clearInterval(beat)), 100);
await once(client.setTimeout(600).resume(), "timeout");
console.log(beats, client.timeout, client.destroyed);
for (const bad of [-1, "5", Number.NaN])
  try {
    client.setTimeout(bad);
  } catch (error) {
    console.log(error.code);
  }
client.end();
