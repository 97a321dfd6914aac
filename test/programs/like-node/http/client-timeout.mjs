import { once } from "node:events";
import http from "node:http";
import { serve } from "./parts/serve.mjs";

const { url } = await serve(() => {});
const request = http.get(url, { timeout: 50 });
await once(request, "timeout");
console.log((await once(request.destroy(), "error"))[0].message);
const [error] = await once(http.get(url, { signal: AbortSignal.timeout(30) }), "error");
console.log(error.code, error.cause.name);
