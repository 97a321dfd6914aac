import { once } from "node:events";
import { pair } from "./parts/pair.mjs";

const [client, peer] = await pair({ allowHalfOpen: true });
peer.destroy();
await once(client.resume(), "end");
client.write("first", (error) => console.log("first", error?.code));
setTimeout(() => client.write("second", (error) => console.log("second", error?.code)), 200);
console.log((await once(client, "error"))[0].message);
