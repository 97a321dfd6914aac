import http from "node:http";
import { text } from "node:stream/consumers";
import { responseOf } from "./parts/serve.mjs";

const server = http.createServer(({ headers }, response) => response.end(headers.host)).listen("http.sock");
console.log(await text(await responseOf(http.get({ socketPath: "http.sock" }))));
server.close();
