import net from "node:net";
import { serve } from "./parts/serve.mjs";

const { port } = await serve((_, response) => response.end(), { maxHeaderSize: 100 });
for (const request of ["@\r\n", `GET /${"x".repeat(200)}`, "GET / HTTP/1.1\r\n\r\n", "GET / HTTP/1.0\r\n\r\n"]) {
  let reply = "";
  const client = net.connect(port, "127.0.0.1").on("error", () => {});
  client
    .on("data", (chunk) => {
      reply += chunk;
    })
    .write(request);
  await new Promise((done) => client.on("close", done));
  console.log(reply.split("\r\n")[0]);
}
