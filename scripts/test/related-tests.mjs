// Selects the tests that `npm run quick` runs for some files and folders. Paths are relative to the root.
import { readFileSync } from "node:fs";
import { basename, dirname, join, posix } from "node:path";
import { testsOfEachScenario } from "../../test/features/course.mjs";
import { features } from "../../test/features.mjs";
import { root } from "../build/setup.mjs";
import { corePicks, featurePicks } from "./core.mjs";
import { otherSecondsOf, storedCosts } from "./costs.mjs";
import { escaped, wholeFiles } from "./picks.mjs";
import { costOfFile } from "./rotation.mjs";
import { filesIn, isFast, isPure, needsLargeTools, testFiles } from "./test-files.mjs";

/** With the build, the linter and the compiler, `npm run quick` then stays within two CPU minutes. */
const cpuSecondsMax = 60;

const textOf = (file) => readFileSync(join(root, file), "utf8");

const patterns = new Map();

export function matchesSource(source, file) {
  return patterns
    .getOrInsertComputed(source, () => new RegExp(`^${source.split("*").map(escaped).join(".*")}`))
    .test(file);
}

/** The names of the features that a file belongs to. */
export const featuresOf = (file) =>
  Object.keys(features).filter((name) => features[name].sources.some((source) => matchesSource(source, file)));

const stemOf = (file) => basename(file).split(".")[0];

const importsOf = (test) =>
  [...textOf(test).matchAll(/"(\.\.?\/[^"]+)"/g)].map(([, path]) => posix.join(dirname(test), path));

/** The tests beside a source that have its name. A helper of tests has no feature, so it takes its importers. */
function ownTestsOf(file, tests) {
  const isHelper = !file.startsWith("src/") || file.includes("/test-support/");
  if (isHelper) return tests.filter((test) => importsOf(test).includes(file));
  return tests.filter((test) => dirname(test) === dirname(file) && stemOf(test) === stemOf(file));
}

/** Patterns for the ids in a file of scenarios. Of a computed id, only the beginning is known. */
function idPatternsOf(file) {
  const text = textOf(file);
  const whole = [...text.matchAll(/"([a-z-]+\/[a-z\d-]+)"/g)].map(([, id]) => `${id}(?![\\w-])`);
  const beginnings = [...text.matchAll(/\bid: `([a-z-]+\/[a-z\d-]*)\$\{/g)].map(([, beginning]) => beginning);
  return [...whole, ...beginnings];
}

function scenarioPicksOf(files) {
  const patterns = files.filter((file) => /^src\/course\/.*\.scenario\.ts$/.test(file)).flatMap(idPatternsOf);
  const pattern = [...new Set(patterns)].join("|");
  return patterns.length === 0 ? [] : testsOfEachScenario.map((file) => ({ file, pattern }));
}

/** A slow file is represented by its tests in the core, if it has any. */
function picksOfTests(tests) {
  const core = corePicks();
  return tests.flatMap((test) => {
    const picks = isFast(test) ? [] : core.filter(({ file }) => file === test);
    return picks.length > 0 ? picks : [{ file: test }];
  });
}

/** Stored costs are elapsed times, and a test that starts processes may keep two cores busy. */
function cpuSecondsOf({ file, pattern }, costs) {
  const cost = costOfFile(file, costs);
  const cores = isPure(file) ? 1 : 2;
  if (pattern === undefined || cost.tests === undefined) return cores * cost.seconds;
  const selected = Object.entries(cost.tests).filter(([name]) => new RegExp(pattern).test(name));
  // Which of the cheap tests the pattern selects is not known.
  const otherSeconds = Math.min(otherSecondsOf(cost), cost.setupSeconds + 2);
  return cores * selected.reduce((sum, [, seconds]) => sum + seconds, otherSeconds);
}

/** Takes the groups of picks in their order, each from its cheapest pick on, as long as they fit. */
function withinBudget(groups) {
  const costs = storedCosts();
  const byCost = (one, other) => cpuSecondsOf(one, costs) - cpuSecondsOf(other, costs);
  const picks = [];
  const leftOut = [];
  let spentSeconds = 0;
  for (const pick of groups.flatMap((group) => group.toSorted(byCost))) {
    const covers = ({ file, pattern }) => file === pick.file && (pattern === undefined || pattern === pick.pattern);
    if (picks.some(covers)) continue;
    const seconds = cpuSecondsOf(pick, costs);
    if (spentSeconds + seconds > cpuSecondsMax) {
      leftOut.push(pick);
      continue;
    }
    picks.push(pick);
    spentSeconds += seconds;
  }
  return { picks, leftOut };
}

/**
 * Test files among `paths` run whole. The other `picks` are the tests that lie with the files, and those of their
 * features, as far as the time allows. `leftOut` has the rest of them, and all tests that lie among those features'
 * sources. `untested` has the paths without any test.
 */
export function relatedTests(paths) {
  const allTests = testFiles();
  const tests = allTests.filter((test) => !needsLargeTools(test));
  const named = paths.filter((path) => allTests.includes(path));
  const found = paths
    .filter((path) => !named.includes(path))
    .map((path) => {
      const files = filesIn(path);
      const own = files[0] === path ? ownTestsOf(path, tests) : tests.filter((test) => files.includes(test));
      return { path, own, features: files.flatMap(featuresOf) };
    });
  const own = [...new Set(found.flatMap((one) => one.own))];
  const names = [...new Set(found.flatMap((one) => one.features))];
  // The single tests of a fast file have no stored costs.
  const ofFeatures = featurePicks(names).map((pick) => (isFast(pick.file) ? { file: pick.file } : pick));
  const fitting = withinBudget([picksOfTests(own), ofFeatures, scenarioPicksOf(paths.flatMap(filesIn))]);
  const picks = [...wholeFiles(named), ...fitting.picks];
  const amongSources = tests.filter((test) => featuresOf(test).some((name) => names.includes(name)));
  const runsWhole = (test) => picks.some(({ file, pattern }) => file === test && pattern === undefined);
  return {
    picks,
    leftOut: [...fitting.leftOut, ...wholeFiles([...own, ...amongSources])].filter(({ file }) => !runsWhole(file)),
    untested: found.filter(({ own, features }) => own.length + features.length === 0).map(({ path }) => path),
  };
}
