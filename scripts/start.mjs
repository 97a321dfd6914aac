// `npm start`: builds the clone and runs `quorate up` in this process, so that signals and the exit code need no
// forwarding.
import { ensureReadyFor } from "./build/make.mjs";
import { refuse } from "./build/setup.mjs";

const parent = process.ppid;
process.argv.splice(2, 0, "up", "--studio");
ensureReadyFor(process.argv.slice(2));
// The first build can take a minute. If npm exited meanwhile, the cluster would be left running as an orphan.
if (process.ppid !== parent) refuse(75, "npm was stopped before the cluster was started.");
await import("../dist/cli/main.js");
