import { json } from "node:stream/consumers";
import { serve } from "./parts/serve.mjs";

const { url } = await serve(async (request, response) => {
  if (request.url === "/old") return response.writeHead(307, { location: "/new" }).end();
  response.end(JSON.stringify({ got: await json(request), names: Object.keys(request.headers) }));
});
const response = await fetch(new Request(`${url}/old`, { method: "POST", body: '{"a":1}' }));
console.log(response instanceof Response, response.redirected, await response.clone().text(), await response.json());
