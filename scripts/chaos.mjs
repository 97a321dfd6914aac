// `npm run chaos -- …`: compiles test/chaos/harness/ and runs it. The replica processes load the compiled files too.
import { spawnSync } from "node:child_process";
import { join } from "node:path";
import { ensureReady } from "./build/make.mjs";
import { compile, refuse, root } from "./build/setup.mjs";

ensureReady();
if (!compile(["-p", "test/chaos/harness"])) refuse(70, "the chaos harness does not compile: see the errors above.");
const { status } = spawnSync(process.execPath, [join(root, ".cache", "chaos", "main.js"), ...process.argv.slice(2)], {
  stdio: "inherit",
});
process.exitCode = status ?? 1;
