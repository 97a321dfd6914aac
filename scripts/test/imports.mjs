// The imports between the files of the repository. Index files load almost everything, so each imported name is traced
// through re-exports to the file that declares it. An import of dist/ counts as an import of the matching source.
// Paths are relative to the root.
import { existsSync, mkdirSync, readFileSync, renameSync, statSync, writeFileSync } from "node:fs";
import { join, posix } from "node:path";
import { parseSync } from "rolldown/utils";
import { generated } from "../build/parts.mjs";
import { root } from "../build/setup.mjs";
import { memoized } from "./memoized.mjs";

const { exports, imports } = JSON.parse(readFileSync(join(root, "package.json"), "utf8"));

export const isModule = (file) => /\.(tsx?|mjs)$/.test(file);

/** The size and time of a file, or undefined if it does not exist. */
const versionOf = memoized((file) => {
  const stats = statSync(join(root, file), { throwIfNoEntry: false });
  return stats && `${stats.size} ${stats.mtimeMs}`;
});

/** Resolves an import specifier to a source file. Returns undefined for other packages and for data files. */
function resolve(importer, specifier) {
  const target = imports[specifier] ?? exports[specifier.replace(/^quorate(?=\/|$)/, ".")]?.default;
  if (target === undefined && !specifier.startsWith(".")) return undefined;
  const path = target === undefined ? posix.join(posix.dirname(importer), specifier) : posix.normalize(target);
  const source = path.replace(/^dist\/(.*)\.js$/, "src/$1.ts");
  return isModule(source) ? source : undefined;
}

/** Names dist/, the package or its command in code. A false match only costs a build. */
const mentionsBuild =
  /^(?!\s*(\/\/|\/?\*)).*(["'`/]dist["'`/]|builtFile\(|quorate\.mjs|#internals|(from |\()"quorate["/])/m;

const nameOf = ({ kind, name }) => (kind === "Name" ? name : undefined);

/** Parses a module's imports and re-exports as `{ file, name }` links. A link without a name covers all exports. */
function parse(path) {
  const text = readFileSync(join(root, path), "utf8");
  const { staticImports, staticExports, dynamicImports } = parseSync(path, text).module;
  const link = (specifier, name) => ({ file: resolve(path, specifier), name });
  const uses = [
    ...staticImports.flatMap(({ moduleRequest, entries }) =>
      entries.filter(({ isType }) => !isType).map(({ importName }) => link(moduleRequest.value, nameOf(importName))),
    ),
    ...dynamicImports.map(({ moduleRequest: { start, end } }) => link(text.slice(start + 1, end - 1))),
    // A test starts a script of its own by its URL.
    ...[...text.matchAll(/new URL\(\s*"(\.[^"]+)"/g)].map(([, specifier]) => link(specifier)),
  ];
  const values = staticExports.flatMap(({ entries }) => entries).filter(({ isType }) => !isType);
  const reexports = values
    .filter(({ moduleRequest }) => moduleRequest !== null)
    .map((entry) => ({ ...link(entry.moduleRequest.value, nameOf(entry.importName)), as: nameOf(entry.exportName) }));
  const hasFile = ({ file }) => file !== undefined;
  return {
    version: versionOf(path),
    uses: uses.filter(hasFile),
    reexports: reexports.filter(hasFile),
    declared: values.filter(({ moduleRequest }) => moduleRequest === null).map((entry) => entry.exportName.name),
    mentionsBuild: mentionsBuild.test(text),
    importsGenerated: staticImports.some(({ moduleRequest }) =>
      generated.includes(posix.join(path, "..", moduleRequest.value)),
    ),
  };
}

// Parsing every module would take more than a second of each run.
const cacheFile = join(root, ".cache", "imports.json");
const cacheVersion = ["package.json", "scripts/test/imports.mjs"].map(versionOf).join();
const cache = existsSync(cacheFile) ? JSON.parse(readFileSync(cacheFile, "utf8")) : {};
const parsed = cache.version === cacheVersion ? cache.modules : {};

/** Replaces the cache in one step, since another run may be reading it. */
export function saveImports() {
  mkdirSync(join(root, ".cache"), { recursive: true });
  writeFileSync(`${cacheFile}.${process.pid}`, JSON.stringify({ version: cacheVersion, modules: parsed }));
  renameSync(`${cacheFile}.${process.pid}`, cacheFile);
}

export function moduleAt(path) {
  if (parsed[path]?.version !== versionOf(path)) parsed[path] = parse(path);
  return parsed[path];
}

/** For each name that a module exports: the module, the files that re-export it on the way, and the one that declares it. */
const exportsOf = memoized((file) => {
  if (versionOf(file) === undefined) return new Map();
  const { reexports, declared } = moduleAt(file);
  const inner = reexports.flatMap((link) =>
    link.as === undefined ? [...exportsOf(link.file)] : [[link.as, filesOf(link)]],
  );
  return new Map([
    ...inner.map(([name, files]) => [name, [file, ...files]]),
    ...declared.map((name) => [name, [file]]),
  ]);
});

function filesOf({ file, name }) {
  if (versionOf(file) === undefined) return [];
  return name === undefined ? [file, ...moduleAt(file).reexports.flatMap(filesOf)] : (exportsOf(file).get(name) ?? []);
}

export const dependenciesOf = memoized((path) => new Set(moduleAt(path).uses.flatMap(filesOf)));

/** The files and all that they depend on. */
export function withDependencies(files) {
  const reached = new Set(files);
  for (const file of reached) for (const next of dependenciesOf(file)) reached.add(next);
  return reached;
}
