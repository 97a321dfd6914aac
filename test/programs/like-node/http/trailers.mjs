import http from "node:http";
import { text } from "node:stream/consumers";
import { responseOf, serve } from "./parts/serve.mjs";

const { url } = await serve(async (request, response) => {
  response.write(`${request.headers["transfer-encoding"]} ${await text(request)} `);
  response.addTrailers({ sum: request.trailers.sum });
  response.end("end");
});
const request = http.request(url, { method: "PUT" });
request.write("one");
request.addTrailers({ sum: "42" });
const response = await responseOf(request.end("two"));
console.log(await text(response), response.trailers, response.complete);
