import net from "node:net";
import { text } from "node:stream/consumers";
import { serve } from "./parts/serve.mjs";

const limits = { headersTimeout: 600, requestTimeout: 700, connectionsCheckingInterval: 20 };
const { port } = await serve((request) => request.resume(), limits);
for (const start of ["", "GET / HTTP/1.1\r\n", "PUT / HTTP/1.1\r\nHost: a\r\nContent-Length: 9\r\n\r\nabc"]) {
  const client = net.connect(port, "127.0.0.1");
  client.write(start);
  console.log((await text(client)).split("\r\n")[0]);
}
