// Finds the files that a program names in its imports, as the module hooks would. Needs the registered hooks.
import { createRequire, isBuiltin } from "node:module";
import { fileURLToPath, pathToFileURL } from "node:url";
import { libraryPath } from "./library-imports.ts";
import { project, urlOfImport } from "./module-hooks.ts";
import type { LiteralImport } from "./project.ts";

export interface LocatedImport {
  readonly specifier: string;
  readonly path: string;
}

/** Leaves out what can't change a state: missing modules, JSON, and the modules of Node and of this package. */
export const located = (
  specifiers: readonly string[],
  importer: string,
  urlOf: typeof urlOfImport = urlOfImport,
): readonly LocatedImport[] =>
  specifiers.flatMap((specifier) => {
    try {
      const path = fileURLToPath(urlOf(specifier, importer));
      return path.endsWith(".json") || libraryPath(path, "") !== undefined ? [] : { specifier, path };
    } catch {
      return [];
    }
  });

const urlOfRequire = (specifier: string, importer: string): string =>
  isBuiltin(specifier) ? specifier : pathToFileURL(createRequire(importer).resolve(specifier)).href;

/** The files that an import may load. `require` has rules of its own, and may find another file than `import`. */
export const targetsOf = ({ specifier, kind }: LiteralImport, importer: string): readonly string[] =>
  [
    ...located([specifier], importer),
    ...(kind === "require-call" ? located([specifier], importer, urlOfRequire) : []),
  ].map(({ path }) => path);

/** The roots and all that they import by literal paths, whether or not those imports run. Breadth first. */
export function* literalFiles(roots: Iterable<string>, isRead: (path: string) => boolean): Generator<string> {
  const files = new Set(roots);
  for (const file of files) {
    yield file;
    for (const one of isRead(file) ? project.importsOf(file) : [])
      for (const target of targetsOf(one, file)) files.add(target);
  }
}
