import { dirname } from "node:path";
import type { BuildOptions } from "esbuild";
import { withSyncEsbuild } from "./esbuild-service.ts";
import { isCommonJs, isDeclaredModule } from "./module-format.ts";

/** One source file as JavaScript that Node can run. */
export interface CompiledModule {
  readonly format: "module" | "commonjs";
  readonly source: string;
}

/** The names of CommonJS that tsx provides in projects without `"type": "module"`. */
const commonJsNames = {
  __dirname: "import.meta.dirname",
  __filename: "import.meta.filename",
  require: "$require$",
};
const requireBanner = 'var $require$ = globalThis.process.getBuiltinModule("module").createRequire(import.meta.url);';

/** esbuild's output for one file. It applies the nearest tsconfig.json, unless `options` has `tsconfigRaw`. */
export const compileFile = (path: string, options: BuildOptions): string => {
  const { outputFiles } = withSyncEsbuild(({ buildSync }) =>
    buildSync({
      entryPoints: [path],
      absWorkingDir: dirname(path),
      platform: "node",
      target: "es2025",
      supported: { "import-attributes": true, "import-assertions": true },
      keepNames: true,
      logLevel: "silent",
      ...options,
      write: false,
    }),
  );
  return outputFiles[0]!.text;
};

/**
 * Defines the names of CommonJS for a file, except those that it tests with `typeof`: such code expects an ES module to
 * lack them.
 */
const commonJsDefines = (code: string): Record<string, string> =>
  Object.fromEntries(
    Object.entries(commonJsNames).filter(([name]) => code.includes(name) && !code.includes(`typeof ${name}`)),
  );

/** Compiles one file and leaves its imports to Node. */
export const compileModule = (path: string): CompiledModule => {
  const code = compileFile(path, {});
  if (isCommonJs(path, code)) {
    const js = isDeclaredModule(path) ? '"use strict";' : "";
    return { format: "commonjs", source: compileFile(path, { sourcemap: "inline", format: "cjs", banner: { js } }) };
  }
  const define = commonJsDefines(code);
  // Define `module` if the code compares it with `require.main`. A user's file is never the main module, so any object
  // gives the right result.
  if (/require\.main [!=]==? module\b|\bmodule [!=]==? require\.main/.test(code) && !code.includes("typeof module"))
    define["module"] = "import.meta";
  const js = "require" in define ? requireBanner : "";
  const source = compileFile(path, { sourcemap: "inline", format: "esm", define, banner: { js } });
  return { format: "module", source };
};
