import fs from "node:fs";
import os from "node:os";
import { attempt } from "./parts/attempt.mjs";

const readFrom = (path, bytes = Buffer.alloc(32, 1)) => [
  fs.readSync(fs.openSync(path), bytes),
  new Set(bytes).size > 1,
];
Object.assign(process.env, { HOME: "/data/home", TMPDIR: "/data/tmp/" });
await attempt(
  () => [os.homedir(), os.tmpdir(), process.kill(process.ppid, 0)],
  () => [readFrom("/dev/urandom"), readFrom("/dev/zero")],
  () => fs.writeFileSync("é".repeat(200), ""),
  () => fs.mkdirSync("a/b", { recursive: true }).replace(process.cwd(), "FOLDER"),
);
