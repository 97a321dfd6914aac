import { once } from "node:events";
import net from "node:net";

const first = net.createServer().listen(0, "127.0.0.1");
await once(first, "listening");
const { port } = first.address();
const second = net.createServer().listen(port, "127.0.0.1");
const [error] = await once(second, "error");
console.log(error.message.replace(port, "PORT"), error.syscall, second.listening, second.address());
first.close();
await once(second.listen(port, "127.0.0.1"), "listening");
second.close(() => second.close((again) => console.log(again.code)));
