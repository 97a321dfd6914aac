import net from "node:net";
import { text } from "node:stream/consumers";
import { serve } from "./parts/serve.mjs";

const { port } = await serve(({ url }, response) => setTimeout(() => response.end(`<${url}>`), Number(url.slice(1))));
const client = net.connect(port, "127.0.0.1");
client.write("GET /30 HTTP/1.1\r\nHost: a\r\n\r\nGET /1 HTTP/1.1\r\nHost: a\r\nConnection: close\r\n\r\n");
console.log((await text(client)).match(/<.*?>/g));
