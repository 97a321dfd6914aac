import http from "node:http";
import { responseOf, serve } from "./parts/serve.mjs";

const ways = {
  "/own": (response) => response.setHeader("Date", "today"),
  "/list": (response) => response.writeHead(200, ["Date", "listed"]),
  "/value": (response) => response.writeHead(200, ["Vary", "date"]),
  "/removed": (response) => response.removeHeader("Date"),
  "/set": (response) => response.setHeader("A", "b"),
};
const { url } = await serve((request, response) => {
  ways[request.url](response);
  response.end();
});
for (const path of Object.keys(ways)) {
  const { rawHeaders, headers } = (await responseOf(http.get(url + path))).resume();
  console.log(path, headers.date?.length, rawHeaders.indexOf("Date"));
}
