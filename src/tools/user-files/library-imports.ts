import { createRequire } from "node:module";
import { relative, resolve } from "node:path";
import { fileURLToPath } from "node:url";
import type { OnResolveResult, Plugin } from "esbuild";
import { type CliError, usage } from "../errors/cli-error.ts";
import { builtFile, manifestUrl } from "../package/built-files.ts";
import { isInPackage } from "./module-path.ts";

const dist = fileURLToPath(builtFile(""));
const nodeEntries = ["quorate/node", "quorate/client", "quorate/testing", "quorate/programs"];

/** Refuses an import that the studio cannot load. The remedy applies only to a scenario file. */
export const nodeImportError = (specifier: string, place: string): CliError & { readonly withoutRemedy: string } => {
  const withoutRemedy = `it imports "${specifier}", which needs Node, but the studio runs in a browser.`;
  const remedy = `Write a trace with \`quorate run FILE --trace TRACE\`, and open that${place}`;
  return Object.assign(usage(`${withoutRemedy} ${remedy}`), { withoutRemedy });
};

/** Whether an import names this package. */
export const isLibraryName = (specifier: string): boolean =>
  specifier === "quorate" || specifier.startsWith("quorate/");

/** The file of this package that an import names. `quorate` means the running copy, wherever the importer is. */
export const libraryPath = (specifier: string, folder: string): string | undefined => {
  if (isLibraryName(specifier)) {
    const require = createRequire(manifestUrl);
    const { exports } = require("./package.json") as {
      readonly exports: Record<string, { readonly default?: string }>;
    };
    const target = exports[specifier.replace("quorate", ".")];
    if (target === undefined)
      throw new Error(`"${specifier}" is not an entry of quorate: docs/reference/platforms.md lists them`);
    return fileURLToPath(new URL(target.default ?? "package.json", manifestUrl));
  }
  const path = resolve(folder, specifier);
  return path.startsWith(dist) ? path : undefined;
};

/** Whether a file belongs neither to an installed package nor to this one. */
export const isUsersFile = (path: string): boolean => !isInPackage(path) && !path.startsWith(dist);

/** The imports of this package, as patterns for esbuild's `external`. */
export const libraryPatterns: readonly string[] = ["quorate", `${dist}*`];

/** Where the studio serves a file of this package. */
const urlOf = (path: string): string => `/${relative(dist, path).replaceAll("\\", "/")}`;

/** Keeps this package out of a bundle: a second copy would have its own classes and state. */
export const libraryImports: Plugin = {
  name: "library-imports",
  setup: (build) => {
    build.onResolve({ filter: /./ }, ({ path: written, resolveDir, kind }): OnResolveResult | undefined => {
      if (nodeEntries.includes(written)) return { errors: [{ detail: { nodeEntry: written } }] };
      try {
        const file = written.startsWith("file:") ? fileURLToPath(written) : undefined;
        const path = libraryPath(file ?? written, resolveDir);
        if (path === undefined) return file === undefined ? undefined : { path: file };
        if (path.endsWith(".json")) return { path };
        // An ES module can leave only an `import` external, so a `require` gets a small module that imports and
        // re-exports.
        if (kind === "require-call" || kind === "entry-point") return { path, namespace: "library" };
        return { path: urlOf(path), external: true };
      } catch (thrown) {
        return { errors: [{ text: (thrown as Error).message }] };
      }
    });
    build.onLoad({ filter: /./, namespace: "library" }, ({ path }) => ({
      contents: `export * from ${JSON.stringify(path)};`,
    }));
  },
};
