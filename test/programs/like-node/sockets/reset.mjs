import { once } from "node:events";
import { pair } from "./parts/pair.mjs";

const [client, peer] = await pair();
client.on("close", (hadError) => console.log("close", hadError));
peer.resetAndDestroy();
const [error] = await once(client, "error");
console.log(error.message, error.code, error.syscall, error.errno);
