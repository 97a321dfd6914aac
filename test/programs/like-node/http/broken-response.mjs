import { once } from "node:events";
import http from "node:http";
import { text } from "node:stream/consumers";
import { responseOf, serve } from "./parts/serve.mjs";

const { url } = await serve((request, response) => {
  if (request.url === "/early") return request.socket.destroy();
  response.writeHead(200, { "content-length": 10 }).write("half", () => response.destroy());
});
console.log((await once(http.get(`${url}/early`), "error"))[0].message);
const response = await responseOf(http.get(url));
await text(response).catch((error) => console.log(error.message, error.code, response.complete));
