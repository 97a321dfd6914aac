import { readFileSync } from "node:fs";
import { dirname } from "node:path";
import { type DynamicImportType, parse } from "es-module-lexer/minimal";
import type { BuildFailure, Plugin, PluginBuild } from "esbuild";
import { isModulePath } from "./module-path.ts";

/** Only saves time: a file without any of these words needs no change. */
const mayDependOnLocation = /\bimport\s*[.(/]|__dirname|__filename|require\.resolve/;

/** This name has the same length as the word `import`, so that the source map stays valid. */
const importFunction = "$load$";

const define = {
  "import.meta": "$module$.meta",
  __dirname: "$module$.meta.dirname",
  __filename: "$module$.meta.filename",
  "require.resolve": "$module$.require.resolve",
};

const browserContext = `{ meta: { url: globalThis.location.href }, load: async (path) => {
  throw new Error("the studio cannot follow the computed import of " + path + ": write its path as a literal"); } }`;

const dynamicImport: DynamicImportType = 2;

/** Replaces `import(variable)`, which no bundler can follow, by a call that throws when it runs. */
const deferComputedImports = (code: string): string =>
  parse(code)[0]
    .filter(({ t: type, n: specifier }) => type === dynamicImport && specifier === undefined)
    .reduce((text, { ss: start }) => text.slice(0, start) + importFunction + text.slice(start + "import".length), code);

const compile = async (path: string, { build }: PluginBuild["esbuild"]): Promise<string> => {
  const { outputFiles } = await build({
    entryPoints: [path],
    absWorkingDir: dirname(path),
    define,
    banner: { js: `var $module$ = ${browserContext}, ${importFunction} = $module$.load;` },
    platform: "neutral",
    sourcemap: "inline",
    write: false,
    logLevel: "silent",
  });
  return deferComputedImports(outputFiles[0]!.text);
};

/** Replaces `import.meta`, `__dirname` and computed imports, which have no meaning in a bundle. */
export const moduleLocations: Plugin = {
  name: "module-locations",
  setup: ({ onLoad, esbuild }) =>
    onLoad({ filter: /./, namespace: "file" }, async ({ path }) => {
      try {
        if (!isModulePath(path) || !mayDependOnLocation.test(readFileSync(path, "utf8"))) return undefined;
        return { contents: await compile(path, esbuild) };
      } catch (thrown) {
        return { errors: (thrown as Partial<BuildFailure>).errors ?? [{ text: (thrown as Error).message }] };
      }
    }),
};
