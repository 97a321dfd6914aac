import zlib from "node:zlib";
import { serve } from "./parts/serve.mjs";

const coders = { gzip: zlib.createGzip, deflate: zlib.createDeflate, br: zlib.createBrotliCompress };
const { url } = await serve((request, response) => {
  const name = request.url.slice(1);
  coders[name]().end(name.repeat(20_000)).pipe(response.setHeader("content-encoding", name));
});
for (const name of Object.keys(coders)) console.log((await (await fetch(`${url}/${name}`)).text()).length);
