// test/sources-run.json: for each source, a few test files of the core that were seen to call its functions.
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { root } from "../build/setup.mjs";
import { isPure } from "./test-files.mjs";

const storedFile = join(root, "test", "sources-run.json");
const testsMax = 3;

export const storedTestsBySource = () => JSON.parse(readFileSync(storedFile, "utf8"));

/** Takes the test that calls the most further functions for its cost, again and again. Pure tests need no build. */
function bestTestsOf(source, results) {
  const callers = results.filter(({ calls }) => calls?.[source] !== undefined);
  const pure = callers.filter(({ file }) => isPure(file));
  const candidates = pure.length > 0 ? pure : callers;
  const left = new Set(candidates.flatMap(({ calls }) => calls[source]));
  const gainOf = ({ calls, seconds }) => calls[source].filter((name) => left.has(name)).length / Math.log(3 + seconds);
  const chosen = [];
  while (left.size > 0 && chosen.length < testsMax) {
    const best = candidates.reduce((one, other) => (gainOf(other) > gainOf(one) ? other : one));
    for (const name of best.calls[source]) left.delete(name);
    chosen.push(best.file);
  }
  return chosen.sort();
}

/** Stores the tests of each source, from the results of test files that have recorded their calls. */
export function storeTestsBySource(results) {
  const sources = [...new Set(results.flatMap(({ calls = {} }) => Object.keys(calls)))];
  const lines = sources
    .filter((source) => !/\.test\.ts$|\/test-support\//.test(source))
    .sort()
    .map((source) => `"${source}": ${JSON.stringify(bestTestsOf(source, results))}`);
  writeFileSync(storedFile, `{\n${lines.join(",\n")}\n}\n`);
}
