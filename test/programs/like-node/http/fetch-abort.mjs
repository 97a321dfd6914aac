import { serve } from "./parts/serve.mjs";

const { url } = await serve((request, response) => request.url === "/body" && response.write("start"));
await fetch(url, { signal: AbortSignal.timeout(50) }).catch((error) => console.log(error.name, error.message));
const stop = new AbortController();
const response = await fetch(`${url}/body`, { signal: stop.signal });
setTimeout(() => stop.abort(), 10);
await response.text().catch((error) => console.log(error.name));
