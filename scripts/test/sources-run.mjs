// test/sources-run.json: for each source, a few test files of the core that were seen to call its functions.
import { readFileSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { root } from "../build/setup.mjs";
import { featurePicks } from "./core.mjs";
import { isPure } from "./test-files.mjs";

const storedFile = join(root, "test", "sources-run.json");
const testsMax = 3;

export const storedTestsBySource = () => JSON.parse(readFileSync(storedFile, "utf8"));

/** The depth of the test's folder, if it contains the source. Otherwise 0. */
const closenessOf = (test, source) => (source.startsWith(`${dirname(test)}/`) ? test.split("/").length : 0);

/**
 * Many tests pass through a source without checking it. So those of its own folder come first, then those of a feature,
 * and then those that call the most functions for their cost. Pure tests need no build.
 */
function bestTestsOf(source, results, ofFeatures) {
  const callers = results.filter(({ calls }) => calls?.[source] !== undefined);
  const pure = callers.filter(({ file }) => isPure(file));
  const gainOf = ({ calls, seconds }) => calls[source].length / Math.log(3 + seconds);
  const byRank = (one, other) =>
    closenessOf(other.file, source) - closenessOf(one.file, source) ||
    ofFeatures.has(other.file) - ofFeatures.has(one.file) ||
    gainOf(other) - gainOf(one);
  const best = (pure.length > 0 ? pure : callers).toSorted(byRank).slice(0, testsMax);
  return best.map(({ file }) => file).sort();
}

/** Stores the tests of each source, from the results of test files that have recorded their calls. */
export function storeTestsBySource(results) {
  const sources = [...new Set(results.flatMap(({ calls = {} }) => Object.keys(calls)))];
  const ofFeatures = new Set(featurePicks().map(({ file }) => file));
  const lines = sources
    .filter((source) => !/\.test\.ts$|\/test-support\//.test(source))
    .sort()
    .map((source) => `"${source}": ${JSON.stringify(bestTestsOf(source, results, ofFeatures))}`);
  writeFileSync(storedFile, `{\n${lines.join(",\n")}\n}\n`);
}
