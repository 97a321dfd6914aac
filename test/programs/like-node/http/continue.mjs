import http from "node:http";
import { text } from "node:stream/consumers";
import { responseOf, serve } from "./parts/serve.mjs";

const { url } = await serve(async (request, response) => {
  response.writeEarlyHints({ link: "</a.css>; rel=preload" });
  response.end(await text(request));
});
const request = http.request(url, { method: "POST", headers: { expect: "100-continue" } });
request.on("continue", () => request.end("the body")).on("information", ({ statusCode }) => console.log(statusCode));
console.log(await text(await responseOf(request)));
