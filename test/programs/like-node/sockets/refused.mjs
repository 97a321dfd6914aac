import { once } from "node:events";
import net from "node:net";

const server = net.createServer().listen(0, "127.0.0.1");
await once(server, "listening");
const { port } = server.address();
await once(server.close(), "close");
const client = net.connect(port, "127.0.0.1");
client.write("never", (error) => console.log("write", error.code));
const [error] = await once(client, "error");
console.log(error.message.replace(port, "PORT"), Object.keys(error), error.port === port);
