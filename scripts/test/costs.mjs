// The costs of tests: those of the last run of each stage, and the stored ones, by which the tests rotate.
import { existsSync, mkdirSync, readdirSync, readFileSync, writeFileSync } from "node:fs";
import { basename, join } from "node:path";
import { root } from "../build/setup.mjs";
import { isFast, needsLargeTools, testFiles } from "./test-files.mjs";

const folder = join(root, ".cache", "test-costs");
const storedFile = join(root, "test", "costs.json");

export function saveCosts(stage, costs) {
  mkdirSync(folder, { recursive: true });
  writeFileSync(join(folder, `${stage}.json`), JSON.stringify(costs));
}

export const measuredStageNames = () =>
  existsSync(folder) ? readdirSync(folder).map((name) => basename(name, ".json")) : [];

export const costsOf = (stage) => JSON.parse(readFileSync(join(folder, `${stage}.json`), "utf8"));

export const storedCosts = () => JSON.parse(readFileSync(storedFile, "utf8"));

/** The slow files that rotate by a guess. */
export function unmeasuredFiles() {
  const costs = storedCosts();
  return testFiles().filter((file) => !isFast(file) && !needsLargeTools(file) && !(file in costs));
}

/** A test that takes less time is *cheap*. It has no stored cost of its own, and belongs to the core. */
const listedSecondsMin = 1;
const rounded = (seconds) => Math.max(0.1, Number(seconds.toFixed(seconds < 10 ? 1 : 0)));

/** What a file costs beyond the tests that have a cost of their own. */
export const otherSecondsOf = ({ seconds, tests = {} }) =>
  Object.values(tests).reduce((left, cost) => left - cost, seconds);

function entryOf({ file, seconds, tests }) {
  if (isFast(file)) return { seconds: rounded(seconds) };
  const listed = Object.entries(tests).filter(([, cost]) => cost >= listedSecondsMin);
  return {
    seconds: rounded(seconds),
    setupSeconds: rounded(otherSecondsOf({ seconds, tests })),
    cheapTests: Object.keys(tests).length - listed.length,
    tests: Object.fromEntries(listed.map(([name, cost]) => [name, rounded(cost)])),
  };
}

/** Replaces the stored cost of a file that has run whole, and forgets the files that no longer exist. */
export function storeCost(cost) {
  const entries = { ...storedCosts(), [cost.file]: entryOf(cost) };
  const lines = testFiles()
    .filter((file) => file in entries)
    .sort()
    .map((file) => `"${file}": ${JSON.stringify(entries[file], null, "tests" in entries[file] ? 2 : 0)}`);
  writeFileSync(storedFile, `{\n${lines.join(",\n")}\n}\n`);
}
