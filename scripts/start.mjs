// `npm start`: sets the clone up and runs `quorate up` in this very process, so that Ctrl-C and the exit code need no
// forwarding.
import { ensureReady, refuse } from "./build/setup.mjs";

const parent = process.ppid;
ensureReady();
// The first build takes a minute. If npm was stopped meanwhile, there is no one left to stop the cluster.
if (process.ppid !== parent) refuse(75, "npm was stopped before the cluster was started.");
process.argv.splice(2, 0, "up", "--studio");
await import("../dist/cli/main.js");
