import { once } from "node:events";
import net from "node:net";

const server = net.createServer((socket) => socket.resume()).listen(0, "127.0.0.1");
server.maxConnections = 1;
await once(server, "listening");
const first = net.connect(server.address().port, "127.0.0.1");
await once(server, "connection");
const second = net.connect(server.address().port, "127.0.0.1");
const [[dropped]] = await Promise.all([once(server, "drop"), once(second, "close")]);
console.log(dropped.remoteAddress, dropped.localFamily);
server.getConnections((_, count) => console.log(count));
server.close(() => console.log("closed after its last connection"));
first.end();
