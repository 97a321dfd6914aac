import http from "node:http";
import { text } from "node:stream/consumers";
import { setTimeout as sleep } from "node:timers/promises";
import { responseOf, serve } from "./parts/serve.mjs";

const { url, server } = await serve((_, response) => response.end());
server.on("connection", () => console.log("connection"));
for (const agent of [undefined, undefined, false]) {
  const request = http.get(url, { agent });
  await text(await responseOf(request));
  await sleep(5);
  console.log(request.reusedSocket, Object.values(http.globalAgent.freeSockets).flat().length);
}
