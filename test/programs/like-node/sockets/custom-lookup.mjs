import { once } from "node:events";
import net from "node:net";
import { text } from "node:stream/consumers";

const server = net.createServer((socket) => socket.end(socket.localAddress)).listen(0, "127.0.0.1");
await once(server, "listening");
const lookup = (name, { all }, done) => {
  console.log(name, all);
  setImmediate(done, null, [{ address: "127.0.0.1", family: 4 }]);
};
const client = net.connect({ port: server.address().port, host: "localhost", lookup }).on("lookup", console.log);
console.log(await text(client));
server.close();
