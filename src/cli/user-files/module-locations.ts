import { readFileSync } from "node:fs";
import { dirname } from "node:path";
import { ImportType, init, parse } from "es-module-lexer";
import { type BuildFailure, build, type Plugin } from "esbuild";
import { type BundleRequest, moduleContextKey } from "./bundle.ts";
import { isModulePath } from "./module-path.ts";

/** Only saves time: a file without any of these words needs no change. */
const mayDependOnLocation = /\bimport\s*[.(/]|__dirname|__filename|require\.resolve/;

/** As long as the word `import`, so that the source map stays valid. */
const importFunction = "$load$";

const define = {
  "import.meta": "$module$.meta",
  __dirname: "$module$.meta.dirname",
  __filename: "$module$.meta.filename",
  "require.resolve": "$module$.require.resolve",
};

const browserContext = `{ meta: { url: globalThis.location.href }, load: async (path) => {
  throw new Error("the studio cannot follow the computed import of " + path + ": write its path as a literal"); } }`;

/** An expression for the `ModuleContext` of a file. */
export const contextExpression = (path: string): string =>
  `globalThis[Symbol.for("${moduleContextKey}")](${JSON.stringify(path)})`;

/** No bundler can follow `import(variable)`, so such a module is bundled when it is imported. */
const deferComputedImports = (code: string): string =>
  parse(code)[0]
    .filter(({ t: type, n: specifier }) => type === ImportType.Dynamic && specifier === undefined)
    .reduce((text, { ss: start }) => text.slice(0, start) + importFunction + text.slice(start + "import".length), code);

const compile = async (path: string, platform: BundleRequest["platform"]): Promise<string> => {
  const context = platform === "node" ? contextExpression(path) : browserContext;
  const { outputFiles } = await build({
    entryPoints: [path],
    absWorkingDir: dirname(path),
    define,
    banner: { js: `var $module$ = ${context}, ${importFunction} = $module$.load;` },
    platform: "neutral",
    sourcemap: "inline",
    write: false,
    logLevel: "silent",
  });
  await init;
  return deferComputedImports(outputFiles[0]!.text);
};

/** Keeps `import.meta`, `__dirname` and computed imports relative to the file that contains them. */
export const moduleLocations = (platform: BundleRequest["platform"]): Plugin => ({
  name: "module-locations",
  setup: ({ onLoad }) =>
    onLoad({ filter: /./, namespace: "file" }, async ({ path }) => {
      try {
        if (!isModulePath(path) || !mayDependOnLocation.test(readFileSync(path, "utf8"))) return undefined;
        return { contents: await compile(path, platform) };
      } catch (thrown) {
        return { errors: (thrown as Partial<BuildFailure>).errors ?? [{ text: (thrown as Error).message }] };
      }
    }),
});
