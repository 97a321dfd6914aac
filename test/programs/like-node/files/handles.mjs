import { open } from "node:fs/promises";
import { attempt } from "./parts/attempt.mjs";

const handle = await open("a", "w+");
handle.on("close", () => console.log("closes"));
await attempt(
  () => handle.write("abc"),
  () => handle.writev([Buffer.from("d"), Buffer.from("e")]),
  () => handle.appendFile("fg"),
  () => handle.read(Buffer.alloc(4), 0, 4, 2),
  () => handle.readFile("utf8"),
  () => handle.datasync(),
  () => Promise.all([handle.write("last"), handle.close()]),
  () => handle.fd,
  () => handle.stat(),
  () => handle.close(),
);
