// Selects the tests of files by following imports. Selecting every test that reaches a file would select most of the
// suite, so a file gets the tests that import it directly or are named after it, or else those with the shortest
// import path. Paths are relative to the root.
import { readFileSync } from "node:fs";
import { basename, dirname, join, posix } from "node:path";
import { root } from "../build/setup.mjs";
import { dependenciesOf, isModule, memoized, moduleAt, withDependencies } from "./imports.mjs";
import { filesIn, isPure, tierOf } from "./test-files.mjs";

function importersByFile(tests) {
  const importers = new Map();
  for (const file of withDependencies(tests))
    for (const imported of dependenciesOf(file)) {
      if (!importers.has(imported)) importers.set(imported, []);
      importers.get(imported).push(file);
    }
  return importers;
}

/** The length of the import path to a file from each file that reaches it. A helper in test/ adds nothing to the length. */
function distancesTo(file, importers) {
  const distances = new Map([[file, 0]]);
  const queue = [file];
  for (const path of queue) {
    const distance = distances.get(path) + (path.startsWith("test/") && path !== file ? 0 : 1);
    for (const importer of importers.get(path) ?? []) {
      if (distances.get(importer) <= distance) continue;
      distances.set(importer, distance);
      queue.push(importer);
    }
  }
  return distances;
}

const stemOf = (file) => basename(file).split(".")[0];

/** `lock-command.slow.test.ts` is named after `lock`, and `http.test.ts` after `http`. */
const isNamedAfter = (test, name) => basename(test).replace(".", "-").startsWith(`${name}-`);

/** A test of a command has a string that begins with the command's name: `compact 5` for `compact.ts`. */
const mentions = (test, file) => new RegExp(`["\`]${stemOf(file)}[ "\`]`).test(readFileSync(join(root, test), "utf8"));

/**
 * The tests that import a file or are named after it or its folder. If none imports it or has its name, also the tests
 * that mention it: a folder's name alone may be a coincidence. If there is still none, its nearest tests. A file in a
 * selected folder with tests (`hasOwnTests`) doesn't need the last two kinds.
 */
function testsOf(file, distances, allTests, hasOwnTests) {
  const candidates = allTests.filter((test) => distances.has(test));
  const close = candidates.filter((test) => distances.get(test) === 1 || isNamedAfter(test, stemOf(file)));
  const ofFolder = candidates.filter((test) => isNamedAfter(test, basename(dirname(file))));
  if (close.length > 0 || hasOwnTests) return [...close, ...ofFolder];
  const likely = [...ofFolder, ...candidates.filter((test) => mentions(test, file))];
  const least = Math.min(...candidates.map((test) => distances.get(test)));
  return likely.length > 0 ? likely : candidates.filter((test) => distances.get(test) === least);
}

const reaches = (file, isWanted) => [...withDependencies([file])].some(isWanted);

/** Whether a file or one of its dependencies loads dist/ or starts the command. */
export const needsBuild = (file) => reaches(file, (path) => !isPure(path) && moduleAt(path).mentionsBuild);

export const needsGenerated = memoized((file) => reaches(file, (path) => moduleAt(path).importsGenerated));

/** The fast pure tests that reach a file. Generating sources takes seconds, so a test that needs them must be nearer. */
function pureTestsOf(distances, allTests) {
  const pure = allTests.filter((test) => distances.has(test) && isPure(test) && tierOf(test) === "fast");
  const ready = pure.filter((test) => !needsGenerated(test));
  const least = Math.min(...ready.map((test) => distances.get(test)));
  return pure.filter((test) => ready.includes(test) || distances.get(test) < least);
}

/** A pure test file takes a few CPU seconds. */
const closestMax = 3;

/**
 * The tests of a pure file: those named after it, or else those in or named after its folder, or else those of `testsOf`.
 * If a fast pure test reaches the file, only such tests count. Of too many, it keeps the ones whose folders are nearest.
 * Code of the service also gets the fast tests of its verification.
 */
function closestTestsOf(file, distances, allTests) {
  const pure = pureTestsOf(distances, allTests);
  const tests = [...new Set(testsOf(file, distances, pure.length > 0 ? pure : allTests, false))];
  const isOfFolder = (test) => dirname(test) === dirname(file) || isNamedAfter(test, basename(dirname(file)));
  const kinds = [tests.filter((test) => isNamedAfter(test, stemOf(file))), tests.filter(isOfFolder)];
  const steps = (test) => posix.relative(dirname(file), test).split("/").length;
  const closest = kinds.find((kind) => kind.length > 0) ?? tests;
  const nearest = closest.toSorted((one, other) => steps(one) - steps(other)).slice(0, closestMax);
  return [...nearest, ...pure.filter((test) => verifies(test, file))];
}

/** The simulations of `src/service/consensus/raft` are in `src/course/service-scenarios/raft`, and those of `src/service/store` likewise. */
function verifies(test, file) {
  const folder = /^src\/service\/(?:consensus\/)?(\w+)\//.exec(file)?.[1];
  return test.startsWith(`src/course/service-scenarios/${folder}/`);
}

/** A file with only types or re-exports has nothing to test. */
const hasNoCode = (file) => /^src\/.*(?<!\.test)\.ts$/.test(file) && moduleAt(file).declared.length === 0;

const sorted = (files) => [...new Set(files)].sort();

/**
 * Selects the tests in `paths`, which are files or folders, and the tests of each file that no test in its path reaches.
 * Pure code gets only its `closest` tests, and `further` lists its other ones. `untested` lists the paths without a test,
 * and `unreached` the files with exports that no selected test reaches.
 */
export function relatedTests(paths, allTests) {
  const importers = importersByFile(allTests);
  const selections = paths.map((path) => {
    const files = filesIn(path).filter(isModule);
    const own = files.filter((file) => allTests.includes(file));
    const reached = withDependencies(own);
    const others = files
      .filter((file) => !reached.has(file))
      .map((file) => {
        const distances = distancesTo(file, importers);
        const tests = testsOf(file, distances, allTests, own.length > 0);
        return { tests, closest: isPure(file) && tests.length > 0 ? closestTestsOf(file, distances, allTests) : tests };
      });
    const closest = others.flatMap((other) => other.closest);
    return { path, files, closest: [...own, ...closest], all: others.flatMap(({ tests }) => tests) };
  });
  const closest = sorted(selections.flatMap((selection) => selection.closest));
  const reached = withDependencies(closest);
  const isUnreached = (file) => !reached.has(file) && moduleAt(file).declared.length > 0;
  return {
    closest,
    further: sorted(selections.flatMap(({ all }) => all)).filter((test) => !closest.includes(test)),
    untested: selections
      .filter((selection) => selection.closest.length === 0 && !hasNoCode(selection.path))
      .map(({ path }) => path),
    unreached: sorted(selections.flatMap(({ files }) => files)).filter(isUnreached),
  };
}
