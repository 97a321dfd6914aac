import { serve } from "./parts/serve.mjs";

const { url, server } = await serve(({ url, socket }) => (url === "/junk" ? socket.end("junk\r\n") : socket.end()));
const show = (error) => console.log(error.message, error.cause.name, error.cause.code);
await fetch(url).catch(show);
await fetch(`${url}/junk`).catch(show);
server.close();
await fetch(url).catch(show);
await fetch("no url").catch(show);
