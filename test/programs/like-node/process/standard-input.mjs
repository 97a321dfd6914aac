import { createInterface } from "node:readline";

console.log(process.stdin.isTTY, process.stdin.fd, process.stdout.fd, process.stdout.columns, process.send);
const lines = createInterface({ input: process.stdin });
lines.on("close", () => console.log("closed"));
lines.close();
process.stdin.unref();
process.stdout.write("flushed\n", () => process.exit(2));
