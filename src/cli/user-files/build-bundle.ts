import { existsSync, realpathSync } from "node:fs";
import type { SourceMapPayload } from "node:module";
import { dirname, resolve, sep } from "node:path";
import { pathToFileURL } from "node:url";
import { type BuildOptions, build, type Metafile, type Plugin } from "esbuild";
import { readSource, sourceHash } from "../source-hash.ts";
import type { Bundle, BundleRequest } from "./bundle.ts";
import { libraryImports } from "./library-imports.ts";
import { contextExpression, moduleLocations } from "./module-locations.ts";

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

const leftToNode = (paths: ReadonlySet<string>): Plugin => ({
  name: "left-to-node",
  setup: ({ onLoad }) =>
    onLoad({ filter: /./, namespace: "file" }, ({ path }) =>
      paths.has(path)
        ? { contents: `module.exports = ${contextExpression(path)}.require(${JSON.stringify(path)});` }
        : undefined,
    ),
});

const optionsFor = ({ specifier, folder, platform }: BundleRequest, plugins: readonly Plugin[] = []) =>
  ({
    entryPoints: [specifier],
    absWorkingDir: folder,
    outfile: "bundle.out",
    bundle: true,
    write: false,
    metafile: true,
    format: "esm",
    platform,
    // The same code on every Node version.
    target: "es2023",
    // Unlike bundlers, Node ignores the condition "module", keeps names, and runs every module that is imported.
    conditions: ["module-sync"],
    keepNames: true,
    ignoreAnnotations: true,
    logLevel: "silent",
    plugins: [
      libraryImports(platform),
      ...plugins,
      moduleLocations(platform),
      ...(platform === "node" ? [optionalImports] : []),
    ],
  }) satisfies BuildOptions;

interface Input {
  readonly path: string;
  readonly isCommonJs: boolean;
}

/** The files of a build, breadth first from its entry. */
const inputsOf = ({ inputs, outputs }: Metafile, folder: string): readonly Input[] => {
  const names = new Set(Object.values(outputs).flatMap(({ entryPoint }) => entryPoint ?? []));
  for (const name of names) for (const { path } of inputs[name]?.imports ?? []) if (path in inputs) names.add(path);
  // The files that a computed `require` may name are inputs without an importer.
  for (const name of Object.keys(inputs).sort()) names.add(name);
  return [...names]
    .map((name) => ({
      path: resolve(folder, name.replace(/ with \{.*\}$/, "")),
      isCommonJs: inputs[name]?.format === "cjs",
    }))
    .filter(({ path }) => existsSync(path));
};

/** Differs between platforms, so it is not hashed. */
const isAddon = (path: string): boolean => path.endsWith(".node");

/** Many CommonJS packages find their own files and addons at run time, which would fail in a bundle. */
const needsNode = ({ path, isCommonJs }: Input): boolean =>
  isAddon(path) || (isCommonJs && /\.c?js$/.test(path) && path.split(sep).includes("node_modules"));

const absoluteMap = (text: string, folder: string): SourceMapPayload => {
  const map = JSON.parse(text) as SourceMapPayload;
  return { ...map, sources: map.sources.map((source) => new URL(source, pathToFileURL(folder + sep)).href) };
};

/** Bundles with esbuild, the compiler of tsx. The hash is that of Node's files, so the studio and the command agree. */
export const buildBundle = async (given: BundleRequest): Promise<Bundle> => {
  const request = { ...given, folder: realpathSync(given.folder) };
  const { folder, platform } = request;
  const graph = await build({ ...optionsFor({ ...request, platform: "node" }), loader: { ".node": "empty" } });
  const inputs = inputsOf(graph.metafile, folder);
  const paths = inputs.map(({ path }) => path).filter((path) => !isAddon(path));
  const entry = paths[0] ?? folder;
  const unbundled = new Set(inputs.filter(needsNode).map(({ path }) => path));
  const { outputFiles } = await build({
    ...optionsFor(request, platform === "node" ? [leftToNode(unbundled)] : []),
    banner: { js: platform === "node" ? `const { require } = ${contextExpression(entry)};` : "" },
    sourcemap: "external",
    sourcesContent: false,
  });
  const output = (extension: string): string => outputFiles.find(({ path }) => path.endsWith(extension))!.text;
  return {
    code: output(".out"),
    map: absoluteMap(output(".out.map"), folder),
    paths,
    hash: sourceHash(paths.map((path) => readSource(dirname(entry), path))),
    isCommonJs: inputs[0]?.isCommonJs ?? false,
  };
};
