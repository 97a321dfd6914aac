import { appendFileSync, readFileSync } from "node:fs";
import { createServer } from "node:http";

const file = process.argv[2]!;
appendFileSync(file, "");

createServer((request, response) => {
  const [, action, order = ""] = request.url!.split("/");
  const charges = readFileSync(file, "utf8").split("\n").slice(0, -1);
  const isKnown = process.env["DEDUPLICATES"] === "yes" && charges.includes(order);
  if (action === "charge" && !isKnown) {
    appendFileSync(file, `${order}\n`);
    console.log(`charged ${order}`);
  }
  response.end(JSON.stringify(charges));
}).listen(80);
