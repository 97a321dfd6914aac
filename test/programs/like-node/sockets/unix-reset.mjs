import { once } from "node:events";
import net from "node:net";

const server = net.createServer((socket) => socket.resume()).listen("b.sock");
const client = net.connect("b.sock");
await once(client, "connect");
try {
  client.resetAndDestroy();
} catch (error) {
  console.log(error.code);
}
client.end();
server.close();
