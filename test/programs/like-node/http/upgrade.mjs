import { once } from "node:events";
import http from "node:http";
import { text } from "node:stream/consumers";
import { serve } from "./parts/serve.mjs";

const { url, server } = await serve();
server.on("upgrade", ({ headers }, socket) => {
  socket.write(`HTTP/1.1 101 Switching\r\nConnection: Upgrade\r\nUpgrade: ${headers.upgrade}\r\n\r\nhello `);
  socket.pipe(socket);
});
const [response, socket, head] = await once(
  http.get(url, { headers: { connection: "upgrade", upgrade: "echo" } }),
  "upgrade",
);
console.log(response.headers.upgrade, head + (await text(socket.end("again"))));
