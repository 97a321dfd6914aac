// Runs the tests of `npm test`: those with sockets, disks and replicas beside those that only compute, because the former
// mostly wait. Their output follows at the end.
import { spawn } from "node:child_process";
import { join } from "node:path";
import { root } from "./build/setup.mjs";

const run = (projects, stdio) =>
  spawn(
    process.execPath,
    [join(root, "node_modules", "vitest", "vitest.mjs"), "run", ...projects.flatMap((name) => ["--project", name])],
    { cwd: root, stdio },
  );

/** Resolves with whether the process ended with 0. */
const passed = (child) =>
  new Promise((resolve, reject) => {
    child.once("error", reject);
    child.once("close", (code) => resolve(code === 0));
  });

const waiting = run(["processes"], ["ignore", "pipe", "pipe"]);
const output = [];
for (const stream of [waiting.stdout, waiting.stderr]) stream.on("data", (chunk) => output.push(chunk));
const results = await Promise.all([passed(waiting), passed(run(["pure", "commands"], "inherit"))]);
process.stdout.write(Buffer.concat(output));
process.exitCode = results.every(Boolean) ? 0 : 1;
