// Runs tests in *lanes*, each a Vitest process. The I/O-bound tests run beside the CPU-bound ones. Tests of load and
// the browser come last, since each keeps both cores busy.
import { fork } from "node:child_process";
import { once } from "node:events";
import { existsSync } from "node:fs";
import { join } from "node:path";
import { root } from "../build/setup.mjs";
import { findChromium } from "./chromium.mjs";
import { storedCosts } from "./costs.mjs";
import { merged } from "./picks.mjs";
import { showProgress } from "./progress.mjs";
import { costOfFile } from "./rotation.mjs";
import { fromRoot, projectOf } from "./test-files.mjs";

const usualRounds = [[["processes"], ["pure", "commands"]], [["load"]], [["web"]]];

/** Each further worker of a project loads and optimizes its modules again, which is a tenth of the fast tests' work. */
export const oneWorkerEach = {
  rounds: [[["processes"], ["pure"], ["commands"]], [["load"]], [["web"]]],
  options: { fileParallelism: false },
};

/** A fault of the studio can make every test wait for its limit, for hours in all. */
const limitsOf = ([{ file }]) => (projectOf(file) === "web" ? { bail: 4 } : {});

function environmentOf(picks, variables) {
  return {
    ...process.env,
    ...(picks.some(({ file }) => projectOf(file) === "web") && { CHROMIUM: findChromium() }),
    ...variables,
  };
}

async function runLane(task, env, progress, receive) {
  const child = fork(join(root, "scripts", "test", "vitest-lane.mjs"), {
    cwd: root,
    env,
    stdio: ["ignore", "pipe", "pipe", "ipc"],
  });
  for (const name of ["stdout", "stderr"])
    child[name].on("data", (chunk) => {
      progress.erase();
      process[name].write(chunk);
    });
  let hasEnded = false;
  child.on("message", (message) => {
    hasEnded ||= message.kind === "end";
    receive(message);
  });
  child.send(task);
  const [code, signal] = await once(child, "close");
  const failure = `Vitest ended early, with ${signal ?? `exit code ${code}`}`;
  if (!hasEnded) receive({ kind: "end", failures: [{ failure }] });
  return code === 0;
}

const count = (number) => number.toLocaleString("en-US");

function countsOf({ ended, fileCount, passed, failures }) {
  const files = ended.length === fileCount ? count(fileCount) : `${count(ended.length)} of ${count(fileCount)}`;
  return `${files} ${fileCount === 1 ? "file" : "files"}, ${count(passed)} passed, ${count(failures.length)} failed`;
}

/** Names the only file that is left, in case it hangs. */
function lastFileText(files, { ended }) {
  if (files.length === 1 || files.length - ended.length !== 1) return "";
  return `; waiting for ${files.find(({ file }) => !ended.some((one) => one.file === file))?.file}`;
}

function failureLines(failures) {
  const byFile = new Map();
  for (const { file, failure } of failures) {
    const place = file === undefined ? "outside of a test file" : fromRoot(file);
    byFile.getOrInsert(place, []).push(`  ${failure}`);
  }
  return [...byFile].flatMap(([place, names]) => [`failed: ${place}`, ...names]);
}

/** A pick with the message `missing` must select a test. Otherwise a new name would take a test out of the core. */
function missingTests(picks, ended) {
  const isMissing = ({ file, pattern = "" }) => {
    const result = ended.find((one) => one.file === file);
    if (result === undefined) return !existsSync(join(root, file));
    return result.failures.length === 0 && !Object.keys(result.tests).some((name) => new RegExp(pattern).test(name));
  };
  return picks
    .filter((pick) => pick.missing && isMissing(pick))
    .map(({ file, missing }) => ({ file, failure: missing }));
}

/** If a long file started last, the other cores would be idle for minutes. But a run that bails out wants to fail early. */
function inOrder(picks, { bail = 0 }) {
  const costs = storedCosts();
  const secondsOf = ({ file }) => costOfFile(file, costs).seconds;
  const longestFirst = picks.toSorted((one, other) => secondsOf(other) - secondsOf(one));
  return bail > 0 ? longestFirst.toReversed() : longestFirst;
}

/**
 * Runs picks. `options` go to Vitest, and `variables` into the tests' environment. `onFile` receives the result of each
 * file. Resolves with `ok`, the lines of a `summary`, and the results of the files that have `ended`.
 */
export async function runTests({ picks, rounds = usualRounds, options = {}, variables = {}, onFile = () => {} }) {
  const files = inOrder(merged(picks.filter(({ file }) => existsSync(join(root, file)))), options);
  const env = environmentOf(files, variables);
  const results = { fileCount: files.length, passed: 0, failures: [], ended: [] };
  const receive = (message) => {
    results.failures.push(...message.failures);
    if (message.kind !== "file") return;
    results.passed += message.passed;
    results.ended.push(message);
    onFile(message);
  };
  const startMs = performance.now();
  const progress = showProgress(
    () => `${Math.round((performance.now() - startMs) / 1000)} s: ${countsOf(results)}${lastFileText(files, results)}`,
  );
  const outcomes = [];
  for (const lanes of rounds) {
    const runs = lanes
      .map((projects) => files.filter(({ file }) => projects.includes(projectOf(file))))
      .filter((own) => own.length > 0)
      .map((own) => runLane({ picks: own, options: { ...limitsOf(own), ...options } }, env, progress, receive));
    outcomes.push(...(await Promise.all(runs)));
  }
  progress.stop();
  results.failures.push(...missingTests(picks, results.ended));
  const ok = outcomes.every(Boolean) && results.failures.length === 0;
  return { ok, summary: [...failureLines(results.failures), countsOf(results)], ended: results.ended };
}
