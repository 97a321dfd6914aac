// An installed package counts towards a hash with all its code. Reading that is much faster than following its imports.
import { existsSync, readdirSync, realpathSync } from "node:fs";
import { basename, dirname, join } from "node:path";
import { readSource, type Source, sourceHash, sourceName } from "../package/source-hash.ts";
import { isLibraryName } from "./library-imports.ts";
import { isModulePath } from "./module-path.ts";

/** The folder of the installed package that a file belongs to. */
export const installedPackageOf = (path: string): string | undefined =>
  /^.*[\\/]node_modules[\\/](?:@[^\\/]+[\\/])?[^\\/]+(?=[\\/])/.exec(path)?.[0];

const isCode = (name: string): boolean => name.endsWith(".json") || (isModulePath(name) && !/\.d\.[cm]?ts$/.test(name));

const codeIn = (folder: string): readonly string[] =>
  readdirSync(folder, { withFileTypes: true }).flatMap((entry) => {
    if (entry.isDirectory()) return entry.name === "node_modules" ? [] : codeIn(join(folder, entry.name));
    return entry.isFile() && isCode(entry.name) ? join(folder, entry.name) : [];
  });

export const manifestOf = (folder: string): { readonly [field: string]: object | undefined } => {
  try {
    return Object(JSON.parse(readSource(folder, join(folder, "package.json")).text));
  } catch {
    // Node needs no manifest, and reports an invalid one itself.
    return {};
  }
};

const findPackage = (name: string, folder: string): string | undefined => {
  const candidate = join(folder, "node_modules", name);
  if (basename(folder) !== "node_modules" && existsSync(candidate))
    return installedPackageOf(join(realpathSync(candidate), "package.json"));
  return dirname(folder) === folder ? undefined : findPackage(name, dirname(folder));
};

const isForAllPlatforms = (folder: string): boolean => {
  const { os, cpu } = manifestOf(folder);
  return os === undefined && cpu === undefined;
};

/** Without this package, which has its own code version, and without those that only some machines install. */
const dependenciesOf = (folder: string): readonly string[] => {
  const { dependencies, optionalDependencies, peerDependencies } = manifestOf(folder);
  return Object.keys({ ...dependencies, ...optionalDependencies, ...peerDependencies }).flatMap((name) => {
    const found = isLibraryName(name) ? undefined : findPackage(name, folder);
    if (found === undefined) return [];
    return name in Object(optionalDependencies) && !isForAllPlatforms(found) ? [] : found;
  });
};

const hashOfPackage = (folder: string): string => {
  const sources = codeIn(folder).map((path) => readSource(folder, path));
  return sourceHash(sources.sort((one, other) => (one.name < other.name ? -1 : 1)));
};

/** One source for each of these packages and of all that they depend on, whatever the layout of node_modules. */
export const packageSources = (folders: readonly string[]): readonly Source[] => {
  const all = new Set(folders.filter((folder) => existsSync(folder)));
  for (const folder of all) for (const dependency of dependenciesOf(folder)) all.add(dependency);
  const names = [...all].map((folder) => `${sourceName("/", folder)} ${hashOfPackage(folder)}`);
  return [...new Set(names)].sort().map((name) => ({ name, text: "" }));
};
