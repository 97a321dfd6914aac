import { once } from "node:events";
import fs from "node:fs";
import net from "node:net";
import { text } from "node:stream/consumers";

const server = net.createServer((socket) => socket.end(`${socket.remoteAddress} ${JSON.stringify(socket.address())}`));
await once(server.listen("a.sock"), "listening");
console.log(server.address(), fs.statSync("a.sock").isSocket());
console.log((await once(net.createServer().listen("a.sock"), "error"))[0].message);
console.log(await text(net.connect("a.sock")));
await once(server.close(), "close");
console.log(fs.existsSync("a.sock"), (await once(net.connect("a.sock"), "error"))[0].message);
