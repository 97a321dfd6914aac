import { existsSync } from "node:fs";
import { dirname } from "node:path";
import { pathToFileURL } from "node:url";
import { manifestUrl } from "../package/built-files.ts";
import { readSource, sourceHash, sourceName } from "../package/source-hash.ts";
import { isLibraryName, libraryPath } from "./library-imports.ts";
import { installedPackageOf, packageSources } from "./package-sources.ts";
import { Project } from "./project.ts";

interface StaticGraph {
  /** Breadth first from the roots. */
  readonly files: readonly string[];
  /** The files to which aliases and package names resolve, which the sources alone do not show. */
  readonly targets: readonly string[];
}

/** The roots and all that they import by literal paths. Only the imports of files that `isRead` accepts count. */
const staticGraph = (roots: readonly string[], isRead: (path: string) => boolean, project: Project): StaticGraph => {
  const files = new Set(roots);
  const targets: string[] = [];
  for (const file of files)
    for (const { specifier, kind } of isRead(file) ? project.importsOf(file) : []) {
      const target = isLibraryName(specifier) ? undefined : project.resolve(specifier, file, kind);
      if (target === undefined) continue;
      files.add(target);
      if (!specifier.startsWith(".")) targets.push(target);
    }
  return { files: [...files], targets };
};

/**
 * Whether a file counts towards the hash. Native addons don't, since they differ between platforms, and neither does
 * this package, which has its own code version.
 */
const isUsersCode = (path: string): boolean =>
  existsSync(path) &&
  !path.endsWith(".node") &&
  pathToFileURL(path).href !== manifestUrl.href &&
  libraryPath(path, "") === undefined;

/**
 * The hash of a file, of the other files that belong to its program, and of all their static imports. Of another
 * installed package, all code counts.
 */
export const hashOfProgram = (path: string, others: readonly string[], project: Project = new Project()): string => {
  const folder = dirname(path);
  const own = installedPackageOf(path);
  const isForeign = (file: string): boolean => ![undefined, own].includes(installedPackageOf(file));
  const isRead = (file: string): boolean => !isForeign(file) && isUsersCode(file);
  const read = (files: Iterable<string>) => [...files].filter(isRead).map((file) => readSource(folder, file));
  const graph = staticGraph([path], isRead, project);
  const known = new Set(graph.files);
  const roots = others.filter((file) => !known.has(file));
  const reached = new Set(staticGraph(roots, isRead, project).files).difference(known);
  const sorted = read(reached).sort((one, other) => (one.name + one.text < other.name + other.text ? -1 : 1));
  const targets = graph.targets.filter(isUsersCode).map((file) => ({ name: sourceName(folder, file), text: "" }));
  const foreign = [...known, ...reached].filter((file) => isForeign(file) && isUsersCode(file));
  const packages = packageSources(foreign.map((file) => installedPackageOf(file)!));
  return sourceHash([...read(known), ...sorted, ...targets, ...packages]);
};
