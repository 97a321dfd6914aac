import { once } from "node:events";
import net from "node:net";

let count = 0;
const server = net.createServer((socket) => socket.end(`${++count}`)).listen(0, "127.0.0.1");
await once(server, "listening");
const client = new net.Socket().setNoDelay().setKeepAlive(true, 1000);
client.on("data", (chunk) => console.log(`${chunk}`));
for (let round = 0; round < 3; round++) await once(client.connect(server.address().port, "127.0.0.1"), "close");
server.close();
