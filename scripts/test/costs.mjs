// The costs of tests: those of the last run of each stage, and the stored ones, by which the tests rotate.
import { existsSync, mkdirSync, readdirSync, readFileSync, writeFileSync } from "node:fs";
import { basename, join } from "node:path";
import { root } from "../build/setup.mjs";
import { pieceSecondsMax } from "./rotation.mjs";
import { testFiles } from "./test-files.mjs";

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

/** Cheaper tests of a large file rotate together. */
const listedSecondsMin = 3;
const rounded = (seconds) => Math.max(0.1, Number(seconds.toFixed(seconds < 10 ? 1 : 0)));

function entryOf({ seconds, tests }) {
  if (seconds <= pieceSecondsMax) return { seconds: rounded(seconds) };
  const listed = Object.entries(tests).filter(([, cost]) => cost >= listedSecondsMin);
  return {
    seconds: rounded(seconds),
    setupSeconds: rounded(Object.values(tests).reduce((left, cost) => left - cost, seconds)),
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
