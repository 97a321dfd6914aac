import http from "node:http";
import { text } from "node:stream/consumers";
import { responseOf, serve } from "./parts/serve.mjs";

const ports = new Set();
const { url } = await serve((request, response) => {
  ports.add(request.socket.remotePort);
  response.end(request.url);
});
const agent = new http.Agent({ keepAlive: true, maxSockets: 2 });
const requests = [1, 2, 3, 4, 5].map((number) => http.get(`${url}/${number}`, { agent }));
console.log(Object.values(agent.requests).flat().length);
console.log(await Promise.all(requests.map(async (request) => text(await responseOf(request)))), ports.size);
agent.destroy();
