import { existsSync, realpathSync } from "node:fs";
import type { SourceMapPayload } from "node:module";
import { dirname, resolve, sep } from "node:path";
import { pathToFileURL } from "node:url";
import type { BuildOptions, Metafile, Platform, Plugin } from "esbuild";
import { manifestUrl } from "../package/built-files.ts";
import { readSource, sourceHash, sourceName } from "../package/source-hash.ts";
import { withEsbuild } from "./esbuild-service.ts";
import { libraryImports, libraryPath } from "./library-imports.ts";
import { moduleLocations } from "./module-locations.ts";
import { mayImport } from "./module-path.ts";

/** A user's file and its imports as one ES module for a browser. */
export interface Bundle {
  readonly code: string;
  /** The source map, whose sources are absolute URLs. */
  readonly map: SourceMapPayload;
  readonly hash: string;
  /** The paths of the file and of all that it imports. */
  readonly inputs: readonly string[];
}

/** In Node, a `require` or `import()` of something that is not installed only fails if it runs. */
const optionalImports: Plugin = {
  name: "optional-imports",
  setup: (bundler) =>
    bundler.onResolve({ filter: /./ }, async ({ path, kind, resolveDir, importer, pluginData: isProbe }) => {
      if (isProbe === true || (kind !== "require-call" && kind !== "dynamic-import")) return undefined;
      const { errors } = await bundler.resolve(path, { kind, resolveDir, importer, pluginData: true });
      return errors.length === 0 ? undefined : { external: true };
    }),
};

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
    // A fixed target gives the same code on every Node version.
    target: "es2023",
    // These options imitate Node. Unlike a bundler, Node ignores the export condition "module", keeps the names of
    // functions and classes, and runs every module that is imported.
    conditions: ["module-sync"],
    keepNames: true,
    ignoreAnnotations: true,
    logLevel: "silent",
    plugins: [libraryImports(platform), moduleLocations, ...(platform === "node" ? [optionalImports] : [])],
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

/**
 * The files that a file imports statically. `targets` are the files to which aliases and package names resolve, which
 * the sources alone do not show.
 */
const staticGraph = async (path: string): Promise<Record<"files" | "targets", readonly string[]>> => {
  const { metafile } = await withEsbuild(({ build }) =>
    build({ ...optionsFor(path, "node"), loader: { ".node": "empty" } }),
  );
  const fileOf = (name: string): string => inputPath(path, name);
  const names = inputsOf(metafile);
  const imports = names.flatMap((name) => metafile.inputs[name]?.imports ?? []);
  const named = imports.filter(({ external, original = "." }) => external !== true && !original.startsWith("."));
  return { files: names.map(fileOf), targets: named.map((target) => fileOf(target.path)) };
};

/** A file and all that it imports by literal paths in Node, whether or not those imports run. */
export const staticFiles = async (path: string): Promise<readonly string[]> => (await staticGraph(path)).files;

/**
 * Whether a file counts towards the hash. Native addons don't, since they differ between platforms, and neither does
 * this package, which has its own code version.
 */
const isUsersCode = (path: string): boolean =>
  existsSync(path) &&
  !path.endsWith(".node") &&
  pathToFileURL(path).href !== manifestUrl.href &&
  libraryPath(path, "") === undefined;

/** The hash of a file, its static imports, and the other files that it loaded when it ran. */
export const hashOfProgram = async (path: string, loaded: readonly string[]): Promise<string> => {
  // If the bundler refuses the program, go on without its static imports, because Node may still be able to run it.
  const graph = await staticGraph(path).catch(() => ({ files: [path], targets: [] }));
  const known = new Set(graph.files);
  const read = (files: Iterable<string>) =>
    [...files].filter(isUsersCode).map((file) => readSource(dirname(path), file));
  // No hook sees the imports of an ES module that was loaded by `require`, so ask the bundler for them.
  const reached = new Set<string>();
  for (const file of loaded.filter((one) => !known.has(one) && isUsersCode(one))) {
    if (!reached.has(file) && mayImport(readSource(dirname(path), file).text))
      for (const imported of await staticFiles(file).catch(() => [])) reached.add(imported);
    reached.add(file);
  }
  const others = read([...reached].filter((file) => !known.has(file)));
  others.sort((one, other) => (one.name + one.text < other.name + other.text ? -1 : 1));
  const targets = graph.targets
    .filter(isUsersCode)
    .map((file) => ({ name: sourceName(dirname(path), file), text: "" }));
  return sourceHash([...read(known), ...others, ...targets]);
};

const absoluteMap = (text: string, folder: string): SourceMapPayload => {
  const map = JSON.parse(text) as SourceMapPayload;
  return { ...map, sources: map.sources.map((source) => new URL(source, pathToFileURL(folder + sep)).href) };
};

/**
 * Bundles with esbuild, which tsx uses too. The hash covers the files that Node would load, so that the studio and the
 * command line compute the same hash.
 */
export const buildBundle = async (given: string, options: Pick<BuildOptions, "minify"> = {}): Promise<Bundle> => {
  const path = realpathSync(given);
  const { outputFiles, metafile } = await withEsbuild(({ build }) =>
    build({ ...optionsFor(path, "browser"), ...options, sourcemap: "external", sourcesContent: false }),
  );
  const output = (extension: string): string => outputFiles.find((file) => file.path.endsWith(extension))!.text;
  return {
    code: output(".out"),
    map: absoluteMap(output(".out.map"), dirname(path)),
    hash: await hashOfProgram(path, []),
    inputs: inputsOf(metafile).map((name) => inputPath(path, name)),
  };
};
