import { realpathSync } from "node:fs";
import type { SourceMapPayload } from "node:module";
import { dirname, resolve, sep } from "node:path";
import { pathToFileURL } from "node:url";
import type { BuildFailure, BuildOptions, Message, Metafile, Platform } from "esbuild";
import { withEsbuild, withSyncEsbuild } from "./esbuild-service.ts";
import { libraryImports, libraryPatterns } from "./library-imports.ts";
import { moduleLocations } from "./module-locations.ts";
import { hashOfProgram } from "./program-hash.ts";

/** A user's file and its imports as one ES module for a browser. */
export interface Bundle {
  readonly code: string;
  /** The source map, whose sources are absolute URLs. */
  readonly map: SourceMapPayload;
  readonly hash: string;
  /** The paths of the file and of all that it imports. */
  readonly inputs: readonly string[];
}

const optionsFor = (path: string, platform: Platform) =>
  ({
    entryPoints: [path],
    absWorkingDir: dirname(path),
    outfile: "bundle.out",
    bundle: true,
    write: false,
    metafile: true,
    format: "esm",
    platform,
    // A fixed target gives the same code on every Node version, and all browsers have this one.
    target: "es2025",
    // These options imitate Node. Unlike a bundler, Node ignores the export condition "module", keeps the names of
    // functions and classes, and runs every module that is imported.
    conditions: ["module-sync"],
    keepNames: true,
    ignoreAnnotations: true,
    logLevel: "silent",
  }) satisfies BuildOptions;

/** The files of a build, breadth first from its entry. */
const inputsOf = ({ inputs, outputs }: Metafile): readonly string[] => {
  const names = new Set(Object.values(outputs).flatMap(({ entryPoint }) => entryPoint ?? []));
  for (const name of names) for (const { path } of inputs[name]?.imports ?? []) if (path in inputs) names.add(path);
  // Add the inputs that have no importer: the files that a computed `require` may name.
  for (const name of Object.keys(inputs).sort()) names.add(name);
  return [...names];
};

const inputPath = (entry: string, name: string): string => resolve(dirname(entry), name.replace(/ with \{.*\}$/, ""));

/** In Node, a `require` or `import()` of something that is not installed only fails if it runs. */
const isInCall = ({ location }: Message): boolean =>
  location !== null && /\b(?:require|import)\s*\(\s*$/.test(location.lineText.slice(0, location.column));

/** Throws the first error that the bundler finds in a file or its imports. Unlike Node's errors, it names the line. */
export const diagnose = (path: string): void =>
  withSyncEsbuild(({ buildSync }) => {
    try {
      buildSync({
        ...optionsFor(path, "node"),
        external: [...libraryPatterns, "file:*"],
        loader: { ".node": "empty" },
      });
    } catch (thrown) {
      const errors = (thrown as Partial<BuildFailure>).errors?.filter((error) => !isInCall(error));
      if (errors?.length !== 0) throw Object.assign(thrown as Error, { errors });
    }
  });

const absoluteMap = (text: string, folder: string): SourceMapPayload => {
  const map = JSON.parse(text) as SourceMapPayload;
  return { ...map, sources: map.sources.map((source) => new URL(source!, pathToFileURL(folder + sep)).href) };
};

/**
 * Bundles with esbuild, which tsx uses too. The hash covers the files that Node would load, so that the studio and the
 * command line compute the same hash.
 */
export const buildBundle = async (given: string, options: Pick<BuildOptions, "minify"> = {}): Promise<Bundle> => {
  const path = realpathSync(given);
  const { outputFiles, metafile } = await withEsbuild(({ build }) =>
    build({
      ...optionsFor(path, "browser"),
      ...options,
      plugins: [libraryImports, moduleLocations],
      sourcemap: "external",
      sourcesContent: false,
    }),
  );
  const output = (extension: string): string => outputFiles.find((file) => file.path.endsWith(extension))!.text;
  return {
    code: output(".out"),
    map: absoluteMap(output(".out.map"), dirname(path)),
    hash: hashOfProgram(path, []),
    inputs: inputsOf(metafile).map((name) => inputPath(path, name)),
  };
};
