// Selects tests that run a file: those that were seen to call its functions, and those that import it. A longer import
// path proves nothing, since most tests load most modules. Paths are relative to the root.
import { readFileSync } from "node:fs";
import { basename, dirname, join } from "node:path";
import { root } from "../build/setup.mjs";
import { corePicks } from "./core.mjs";
import { storedCosts } from "./costs.mjs";
import { dependenciesOf, isModule, moduleAt, withDependencies } from "./imports.mjs";
import { memoized } from "./memoized.mjs";
import { wholeFiles } from "./picks.mjs";
import { costOfFile } from "./rotation.mjs";
import { storedTestsBySource } from "./sources-run.mjs";
import { filesIn, isFast, isPure } from "./test-files.mjs";

const reaches = (file, isWanted) => [...withDependencies([file])].some(isWanted);

/** Whether a file or one of its dependencies loads dist/ or starts the command. */
export const needsBuild = (file) => reaches(file, (path) => !isPure(path) && moduleAt(path).mentionsBuild);

export const needsGenerated = memoized((file) => reaches(file, (path) => moduleAt(path).importsGenerated));

function importersByFile(tests) {
  const importers = new Map();
  for (const file of withDependencies(tests))
    for (const imported of dependenciesOf(file)) importers.set(imported, [...(importers.get(imported) ?? []), file]);
  return importers;
}

/** A helper of tests, or a file with only data, has no record of calls. It runs wherever its importers run. */
const runsWithImporters = (file) =>
  !file.startsWith("src/") ||
  file.includes("/test-support/") ||
  !/=>|\bfunction\b|\bclass\b|\) \{/.test(readFileSync(join(root, file), "utf8"));

/** The tests that import a file, and those that were seen to call it. */
function testsOf(file, { tests, importers, recorded }) {
  const files = new Set([file]);
  for (const path of files)
    if (!tests.has(path) && runsWithImporters(path)) for (const next of importers.get(path) ?? []) files.add(next);
  const existing = (paths) => [...new Set(paths)].filter((path) => tests.has(path));
  return {
    importing: existing([...files].flatMap((path) => [path, ...(importers.get(path) ?? [])])),
    calling: existing([...files].flatMap((path) => recorded[path] ?? [])),
  };
}

const closestMax = 3;
const stemOf = (file) => basename(file).split(".")[0];

/** The tests beside a file that have its name, and the cheapest of the others. Slow files run only their core tests. */
function closestOf(file, { importing, calling }, { core, costs }) {
  const own = importing.filter((test) => dirname(test) === dirname(file) && stemOf(test) === stemOf(file));
  const secondsOf = (test) => (isFast(test) ? 0 : 100) + costOfFile(test, costs).seconds;
  const cheapest = (tests) => tests.toSorted((one, other) => secondsOf(one) - secondsOf(other)).slice(0, closestMax);
  if (calling.length === 0) return wholeFiles(own.length > 0 ? own : cheapest(importing));
  const coreOf = (test) => {
    const picks = core.filter((pick) => pick.file === test);
    return picks.length > 0 ? picks : [{ file: test }];
  };
  return [...wholeFiles(own), ...cheapest(calling).flatMap(coreOf)];
}

/** A file with only types or re-exports has nothing to test. */
const hasCode = (file) => !/^src\/.*(?<!\.test)\.ts$/.test(file) || moduleAt(file).declared.length > 0;

/**
 * Selects the tests in `paths`, which are files or folders, and the closest tests of each file that has none there.
 * `further` lists the other tests of the files, and `untested` the files that no known test runs.
 */
export function relatedTests(paths, allTests) {
  const known = { tests: new Set(allTests), importers: importersByFile(allTests), recorded: storedTestsBySource() };
  const ranking = { core: corePicks(), costs: storedCosts() };
  const files = paths.flatMap(filesIn).filter(isModule);
  const own = files.filter((file) => known.tests.has(file));
  const others = files
    .filter((file) => !known.tests.has(file) && hasCode(file))
    .map((file) => ({ file, ...testsOf(file, known) }))
    .map((found) => ({ ...found, all: [...found.importing, ...found.calling] }));
  const foldersWithTests = paths.filter((path) => own.some((test) => test.startsWith(`${path}/`)));
  const picks = [
    ...wholeFiles(own),
    ...others
      .filter(({ file }) => !foldersWithTests.some((folder) => file.startsWith(`${folder}/`)))
      .filter(({ all }) => !all.some((test) => own.includes(test)))
      .flatMap((found) => closestOf(found.file, found, ranking)),
  ];
  const isPicked = (test) => picks.some(({ file }) => file === test);
  return {
    picks,
    further: [...new Set(others.flatMap(({ all }) => all))].filter((test) => !isPicked(test)).sort(),
    untested: others.filter(({ all }) => all.length === 0).map(({ file }) => file),
  };
}
