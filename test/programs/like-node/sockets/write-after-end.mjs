import { once } from "node:events";
import { pair } from "./parts/pair.mjs";

const [client, peer] = await pair();
client.on("error", (error) => console.log("event", error.code));
peer.end();
await once(client.resume(), "close");
client.write("late", (error) => console.log(error.code, error.message));
