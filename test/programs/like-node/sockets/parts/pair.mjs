import { once } from "node:events";
import net from "node:net";

/** Both ends of a connection on loopback. */
export const pair = async (clientOptions = {}, serverOptions = {}) => {
  const server = net.createServer(serverOptions).listen(0, "127.0.0.1");
  await once(server, "listening");
  const client = net.connect({ port: server.address().port, host: "127.0.0.1", ...clientOptions });
  const [[peer]] = await Promise.all([once(server, "connection"), once(client, "connect")]);
  server.close();
  return [client, peer];
};
