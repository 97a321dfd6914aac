import { spawn } from "node:child_process";
import { once } from "node:events";
import { chmodSync, existsSync, readFileSync, rmSync } from "node:fs";
import { join } from "node:path";
import { afterAll, expect, it } from "vitest";
import { command, scratchFolder } from "../e2e/cli/command.ts";
import { quotingScenario, writeFiles } from "../support/project.ts";

// The shell script of the Kubernetes Job, run as its container would.
const [, script] = /- \|\n(.*?)\n +env:/s.exec(readFileSync("deploy/campaign/kubernetes-job.yml", "utf8"))!;
const folder = scratchFolder();
afterAll(() => rmSync(folder, { recursive: true }));

writeFiles(folder, {
  "node_modules/.bin/quorate": `#!/bin/sh\nexec "${process.execPath}" "${command}" "$@"`,
  "words.ts": 'export const words = "wrong";',
  "broken.ts": quotingScenario,
  "holding.ts": quotingScenario.replace("io.up.done()", 'require("node:fs").writeFileSync("running", "")'),
});
chmodSync(join(folder, "node_modules/.bin/quorate"), 0o755);

const startPod = (settings: NodeJS.ProcessEnv) => {
  const env = { ...process.env, JOB_COMPLETION_INDEX: "0", SHARDS: "2", RUNS: "20", RESULTS: folder, ...settings };
  return spawn("sh", ["-c", script!], { cwd: folder, env, stdio: "ignore" });
};

it.each([
  ["a violation completes the pod", { SCENARIO: "broken.ts" }, 0],
  ["a volume that cannot be written fails it", { SCENARIO: "broken.ts", RESULTS: join(folder, "none") }, 1],
  ["a search that does not start fails it", { SCENARIO: "none.ts" }, 1],
])("%s", async (_what, settings, exitCode) => {
  expect(await once(startPod(settings), "exit")).toEqual([exitCode, null]);
});

it("an evicted pod saves its partial result and exits with 1, so that it is retried", async () => {
  const pod = startPod({ SCENARIO: "holding.ts", RUNS: "100000000", JOB_COMPLETION_INDEX: "1" });
  await expect.poll(() => existsSync(join(folder, "running"))).toBe(true);
  pod.kill("SIGTERM");
  expect(await once(pod, "exit")).toEqual([1, null]);
  expect(JSON.parse(readFileSync(join(folder, "shard-2.json"), "utf8")).shard.interrupted).toBe(true);
});
