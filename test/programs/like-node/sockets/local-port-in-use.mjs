import { once } from "node:events";
import net from "node:net";

const server = net.createServer().listen(0, "127.0.0.1");
await once(server, "listening");
const { port } = server.address();
const [error] = await once(
  net.connect({ port, host: "127.0.0.1", localAddress: "127.0.0.1", localPort: port }),
  "error",
);
console.log(error.code);
server.close();
