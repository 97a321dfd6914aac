// `npm run judges`: runs other projects' clients and test suites against the etcd API. The arguments go to Vitest, and
// `--seconds N` sets how long each of the two judges with faults runs.
import { spawnSync } from "node:child_process";
import { join } from "node:path";
import { ensureReady } from "./build/make.mjs";
import { refuse, root } from "./build/setup.mjs";

const args = process.argv.slice(2);
const at = args.indexOf("--seconds");
const seconds = at < 0 ? "600" : String(args.splice(at, 2)[1]);
if (!/^[1-9]\d*$/.test(seconds)) refuse(64, "--seconds takes a whole number of seconds.");
if (process.platform !== "linux") refuse(69, "the judges run on Linux only.");
ensureReady();
const vitest = [join(root, "node_modules", "vitest", "vitest.mjs"), "run", "--config", "vitest.judges.config.ts"];
const env = { ...process.env, QUORATE_JUDGE_SECONDS: seconds };
process.exitCode = spawnSync(process.execPath, [...vitest, ...args], { cwd: root, stdio: "inherit", env }).status ?? 1;
