// Runs small programs on real Node and in the simulation, and compares their output and how they end.
// A busy machine pauses Node anywhere, so no program's output may depend on a pause below 500 ms.
import { execFile } from "node:child_process";
import { readdirSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { expect, onTestFinished } from "vitest";
import { quorate, scratchFolder } from "../e2e/cli/command.ts";

const root = fileURLToPath(new URL("like-node", import.meta.url));

/** The programs of a topic. Its subfolders hold what they import. */
export const programsOf = (topic: string): readonly string[] =>
  readdirSync(join(root, topic), { withFileTypes: true })
    .filter((entry) => entry.isFile())
    .map(({ name }) => join(root, topic, name));

/** A folder that is removed when the test ends. */
export const testFolder = (): string => {
  const folder = scratchFolder();
  onTestFinished(() => rmSync(folder, { recursive: true }));
  return folder;
};

const env = {};

const onNode = (file: string) =>
  new Promise((resolve) => {
    const loader = file.endsWith("ts") ? ["--import", import.meta.resolve("tsx")] : [];
    execFile(process.execPath, [...loader, file], { cwd: testFolder(), env }, (error, stdout, stderr) =>
      resolve({ file, stdout, stderr, exit: { code: error === null ? 0 : error.code, signal: error?.signal ?? null } }),
    );
  });

/** A simulated host has one output for stdout and stderr, so it may add only stack frames and lines of the real stderr. */
const systemText = (expected: unknown): string => `import { system } from "quorate/programs";
const expected = ${JSON.stringify(expected)};
const host = ({ file }) => ({ run: file, manual: true, restart: "never", mayThrow: true });
export default system({
  hosts: Object.fromEntries(expected.map((one, at) => ["h" + at, host(one)])),
  faults: {},
  async test(sim) {
    const differences = [];
    for (const [at, { file, stdout, stderr, exit }] of expected.entries()) {
      const name = file.split("/").at(-1);
      await sim.start("h" + at);
      const { value } = await sim.call(name, () => sim.exited("h" + at));
      const [wanted, got] = [stdout.split("\\n"), sim.output("h" + at).split("\\n")];
      const isOfReport = (text) => text.startsWith("    at ") || stderr.split("\\n").includes(text);
      if (exit.code !== 0 && stderr !== "")
        while (got.length > wanted.length && isOfReport(got.at(-2))) got.splice(-2, 1);
      for (let line = 0; line < Math.max(wanted.length, got.length); line++)
        if (got[line] !== wanted[line]) differences.push(name + " prints " + got[line] + " in place of " + wanted[line]);
      if (value.code !== exit.code || value.signal !== exit.signal)
        differences.push(name + " ends with " + JSON.stringify(value));
    }
    if (differences.length > 0) throw new Error(differences.join("; "));
  },
});`;

/** Expects up to 32 programs to behave in each of several simulated runs as they do on Node. */
export const expectLikeNode = async (files: readonly string[]): Promise<void> => {
  const cwd = testFolder();
  const expected = [];
  for (const file of files) expected.push(await onNode(file));
  writeFileSync(join(cwd, "system.mjs"), systemText(expected));
  const { status, stdout, stderr } = quorate(
    ["run", "system.mjs", "--runs", "8", "--shrink-steps", "1", "--workers", "1"],
    { cwd },
  );
  expect(status, stdout + stderr).toBe(0);
};
