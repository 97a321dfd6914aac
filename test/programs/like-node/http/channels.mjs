import channels from "node:diagnostics_channel";
import { serve } from "./parts/serve.mjs";

for (const name of [
  "undici:request:create",
  "net.server.socket",
  "http.server.request.start",
  "undici:request:headers",
])
  channels.subscribe(name, () => console.log(name));
const { url } = await serve((_, response) => response.end());
await (await fetch(url)).text();
