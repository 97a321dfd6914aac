// A program that ends the command of `quorate lock` if quorate dies without doing so, as by SIGKILL. Its standard input
// is a pipe from quorate: it brings the command's process id, and closes when quorate dies.
import { text } from "node:stream/consumers";
import { ProcessTree } from "./process-tree.ts";

const [, , marker = ""] = process.argv;
const pid = await text(process.stdin);
// If quorate died just after it started the command, only the marker identifies the processes.
await new ProcessTree(pid === "" ? null : Number(pid), marker).terminate();
