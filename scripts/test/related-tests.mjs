// Finds the tests of source files by following imports.
//
// Selecting every test that loads a file would select the whole suite, because index files load almost everything. So
// each imported name is traced through re-exports to the file that declares it. Of the tests that reach a file this
// way, it gets those that import it directly or are named after it, or else those with the shortest import path. An
// import of dist/ counts as an import of the matching source.
import { existsSync, readFileSync } from "node:fs";
import { basename, dirname, join, sep } from "node:path";
import { parseSync } from "rolldown/utils";
import { root } from "../build/setup.mjs";

const { exports, imports } = JSON.parse(readFileSync(join(root, "package.json"), "utf8"));
const dist = join(root, "dist") + sep;

/** Resolves an import specifier to a source file. Returns undefined for other packages and for data files. */
function resolve(importer, specifier) {
  const target = imports[specifier] ?? exports[specifier.replace(/^quorate(?=\/|$)/, ".")]?.default;
  if (target === undefined && !specifier.startsWith(".")) return undefined;
  const path = target === undefined ? join(dirname(importer), specifier) : join(root, target);
  const source = path.startsWith(dist) ? join(root, "src", path.slice(dist.length).replace(/\.js$/, ".ts")) : path;
  return /\.(tsx?|mjs)$/.test(source) && existsSync(source) ? source : undefined;
}

/** The command, workers and child processes are started by the path of their built file. */
const builtPaths = (text) =>
  [...text.matchAll(/(?:builtFile\("|dist\/(?!entries))([\w/-]+\.js)"/g)].flatMap(
    ([, path]) => resolve(`${dist}.js`, `./${path}`) ?? [],
  );

const nameOf = ({ kind, name }) => (kind === "Name" ? name : undefined);
const modules = new Map();

/** Parses a module's imports and re-exports as `{ file, name }` links. A link without a name covers all exports. */
function moduleAt(path) {
  if (modules.has(path)) return modules.get(path);
  const text = readFileSync(path, "utf8");
  const { staticImports, staticExports, dynamicImports } = parseSync(path, text).module;
  const link = (specifier, name) => ({ file: resolve(path, specifier), name });
  const uses = [
    ...staticImports.flatMap(({ moduleRequest, entries }) =>
      entries.filter(({ isType }) => !isType).map(({ importName }) => link(moduleRequest.value, nameOf(importName))),
    ),
    ...dynamicImports.map(({ moduleRequest: { start, end } }) => link(text.slice(start + 1, end - 1))),
    ...builtPaths(text).map((file) => ({ file })),
  ];
  const values = staticExports.flatMap(({ entries }) => entries).filter(({ isType }) => !isType);
  const reexports = values
    .filter(({ moduleRequest }) => moduleRequest !== null)
    .map((entry) => ({ ...link(entry.moduleRequest.value, nameOf(entry.importName)), as: nameOf(entry.exportName) }));
  const declared = values.filter(({ moduleRequest }) => moduleRequest === null).map((entry) => entry.exportName.name);
  const hasFile = ({ file }) => file !== undefined;
  const module = { uses: uses.filter(hasFile), reexports: reexports.filter(hasFile), declared: new Set(declared) };
  modules.set(path, module);
  return module;
}

/** The file that declares a name, plus the files that re-export it on the way. */
function filesOf({ file, name }) {
  const { reexports, declared } = moduleAt(file);
  if (name === undefined) return [file, ...reexports.flatMap(filesOf)];
  if (declared.has(name)) return [file];
  const inner = reexports.flatMap((link) =>
    link.as === name ? filesOf(link) : link.as === undefined ? filesOf({ file: link.file, name }) : [],
  );
  return inner.length === 0 ? [] : [file, ...inner];
}

function dependenciesOf(path) {
  const module = moduleAt(path);
  module.dependencies ??= new Set(module.uses.flatMap(filesOf));
  return module.dependencies;
}

const isHelper = (path) => path.startsWith(join(root, "test", sep));

/** The length of the import path from a test to each file that it reaches. Helpers in test/ have distance 0. */
function distancesFrom(test) {
  const module = moduleAt(test);
  module.distances ??= walkImports(test);
  return module.distances;
}

function walkImports(test) {
  const own = new Set([test]);
  for (const path of own) for (const next of dependenciesOf(path)) if (isHelper(next)) own.add(next);
  const distances = new Map([...own].map((path) => [path, 0]));
  for (const [path, distance] of distances)
    for (const next of dependenciesOf(path)) if (!distances.has(next)) distances.set(next, distance + 1);
  return distances;
}

const stemOf = (file) => basename(file).split(".")[0];

/** `lock-command.test.ts` is named after `lock`, and `http.test.ts` after `http`. */
const isNamedAfter = (test, name) => basename(test).replace(".", "-").startsWith(`${name}-`);

/** A test of a command has a string that begins with the command's name: `compact 5` for `compact.ts`. */
const mentions = (test, file) => new RegExp(`["\`]${stemOf(file)}[ "\`]`).test(readFileSync(test, "utf8"));

/**
 * Selects the tests among `files`. For each file that they don't reach, adds the tests that import it or are
 * named after it or its folder. If none imports it or has its name, and `files` contains no test, also adds the tests
 * that mention it: a folder's name alone may be a coincidence. If there is still none, adds its nearest tests.
 * `unreached` lists the files with exports that no selected test reaches. All paths are absolute.
 */
export function relatedTests(files, allTests) {
  const distances = new Map(allTests.map((test) => [test, distancesFrom(test)]));
  const reaching = (file, tests) => tests.filter((test) => distances.get(test).has(file));
  const nearest = (file, tests) => {
    const least = Math.min(...tests.map((test) => distances.get(test).get(file)));
    return tests.filter((test) => distances.get(test).get(file) === least);
  };
  const own = files.filter((file) => distances.has(file));
  const others = files.flatMap((file) => {
    if (reaching(file, own).length > 0) return [];
    const candidates = reaching(file, allTests);
    const close = candidates.filter((test) => distances.get(test).get(file) === 1 || isNamedAfter(test, stemOf(file)));
    const ofFolder = candidates.filter((test) => isNamedAfter(test, basename(dirname(file))));
    if (close.length > 0 || own.length > 0) return [...close, ...ofFolder];
    const likely = [...ofFolder, ...candidates.filter((test) => mentions(test, file))];
    return likely.length > 0 ? likely : nearest(file, candidates);
  });
  const tests = [...new Set([...own, ...others])].sort();
  const unreached = files.filter((file) => moduleAt(file).declared.size > 0 && reaching(file, tests).length === 0);
  return { tests, unreached };
}
