// `npm start`: builds the clone and runs `quorate up` in this process, so that signals and the exit code need no
// forwarding.
import { ensureReady, refuse } from "./build/setup.mjs";

const parent = process.ppid;
ensureReady();
// The first build can take a minute. If npm exited meanwhile, the cluster would be left running as an orphan.
if (process.ppid !== parent) refuse(75, "npm was stopped before the cluster was started.");
process.argv.splice(2, 0, "up", "--studio");
await import("../dist/cli/main.js");
