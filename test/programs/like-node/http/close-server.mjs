import { once } from "node:events";
import http from "node:http";
import { responseOf, serve } from "./parts/serve.mjs";

const { url, server } = await serve((request, response) => request.url === "/quick" && response.end());
const busy = http.get(url);
await once(server, "request");
const { socket: idle } = (await responseOf(http.get(`${url}/quick`))).resume();
server.close();
await once(idle.ref(), "close");
console.log("the idle connection is closed", busy.destroyed);
server.closeAllConnections();
console.log((await once(busy, "error"))[0].code);
