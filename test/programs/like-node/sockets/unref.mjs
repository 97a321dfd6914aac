import { pair } from "./parts/pair.mjs";

const [client, peer] = await pair({ keepAlive: true, noDelay: true }, { keepAlive: true, noDelay: true });
client.unref();
peer.unref();
process.on("exit", () => console.log("exits while", client.readyState, peer.readyState));
