import http from "node:http";
import { text } from "node:stream/consumers";
import { responseOf, serve } from "./parts/serve.mjs";

const { url } = await serve((request, response) => {
  response.writeHead(201, "Made", { "set-cookie": ["a=1", "b=2"], "x-url": request.url }).end("body");
});
const response = await responseOf(http.get(`${url}/path?q=1`));
console.log(response.statusCode, response.statusMessage, response.headers["set-cookie"], await text(response));
console.log(response.rawHeaders.filter((_, at) => at % 2 === 0).join());
console.log(Math.abs(Date.parse(response.headers.date) - Date.now()) < 5000);
