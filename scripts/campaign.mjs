// `npm run campaign`: the checks that are too slow for `npm test`. It runs all tests with more seeds, including
// *.long.test.ts, then those in Chromium, the chaos run and the judges. `npm run campaign -- tests|web|chaos|judges` runs
// one part, and `--chaos-seconds N` sets how long the chaos run and the judges inject faults.
import { spawnSync } from "node:child_process";
import { join } from "node:path";
import { ensureReady, refuse, root } from "./build/setup.mjs";

const parts = ["tests", "web", "chaos", "judges"];
const args = process.argv.slice(2);
const at = args.indexOf("--chaos-seconds");
const chaosSeconds = at < 0 ? "600" : String(args.splice(at, 2)[1]);
if (!/^[1-9]\d*$/.test(chaosSeconds)) refuse(64, "--chaos-seconds takes a whole number of seconds.");
const unknown = args.find((name) => !parts.includes(name));
if (unknown !== undefined) refuse(64, `there is no part "${unknown}"; the parts are ${parts.join(", ")}.`);
const wanted = args.length === 0 ? parts : args;

const node = (...command) =>
  spawnSync(process.execPath, command, {
    cwd: root,
    stdio: "inherit",
    env: { ...process.env, QUORATE_CAMPAIGN: "1" },
  }).status === 0;

ensureReady();
const run = {
  tests: () => node(join(root, "scripts", "test.mjs"), "all-tests"),
  web: () => node(join(root, "scripts", "test-web.mjs")),
  chaos: () => node(join(root, "scripts", "chaos.mjs"), "--seconds", chaosSeconds),
  judges: () => node(join(root, "scripts", "judges.mjs"), "--seconds", chaosSeconds),
};
// Continue after a failed part, so that one campaign reports every failure.
const failed = wanted.filter((name) => !run[name]());
console.log(failed.length === 0 ? `PASSED: ${wanted.join(", ")}` : `FAILED: ${failed.join(", ")}`);
process.exitCode = failed.length === 0 ? 0 : 1;
