import { once } from "node:events";
import net from "node:net";

const stop = new AbortController();
const server = net.createServer((socket) => socket.on("error", () => {}).resume());
await once(server.listen({ port: 0, host: "127.0.0.1", signal: stop.signal }), "listening");
const client = net.connect({ port: server.address().port, host: "127.0.0.1", signal: stop.signal });
client.on("error", (error) => console.log(error.name, error.code, server.listening));
process.nextTick(() => stop.abort());
