// A program that ends the processes which quorate started, if quorate dies without doing so, for example by SIGKILL.
// Its standard input is a pipe from quorate, which may carry the id of the first process, and which closes when quorate
// dies.
import { text } from "node:stream/consumers";
import { ProcessTree } from "./process-tree.ts";

const [, , marker = ""] = process.argv;
const pid = await text(process.stdin);
// Without an id, only the marker identifies the processes.
await new ProcessTree(pid === "" ? null : Number(pid), marker).terminate();
