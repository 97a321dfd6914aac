import { once } from "node:events";
import http from "node:http";

/** Starts a server on loopback. It doesn't keep the process alive, and neither do its connections. */
export const serve = async (handler, options = {}) => {
  const server = http.createServer(options, handler).on("connection", (socket) => socket.unref());
  await once(server.listen(0, "127.0.0.1").unref(), "listening");
  const { port } = server.address();
  return { server, port, url: `http://127.0.0.1:${port}` };
};

export const responseOf = async (request) => (await once(request, "response"))[0];
