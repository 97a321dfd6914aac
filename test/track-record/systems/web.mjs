import { createServer } from "node:http";
import { setTimeout as sleep } from "node:timers/promises";

const charges = [];

const routes = {
  charge(response, order) {
    charges.push(order);
    response.end();
  },
  charges(response) {
    response.end(JSON.stringify(charges));
  },
  async report(response) {
    response.write("first,");
    await sleep(50);
    response.end("second");
  },
  events(response) {
    response.writeHead(200, { "content-type": "text/event-stream" });
    const timer = setInterval(() => response.write(`data: ${Math.floor(Date.now() / 500)}\n\n`), 500);
    response.on("close", () => clearInterval(timer));
  },
};

createServer((request, response) => {
  const [, route, argument] = request.url.split("/");
  routes[route](response, argument);
}).listen(80);
