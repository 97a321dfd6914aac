import { existsSync, readFileSync } from "node:fs";
import { basename, dirname, join } from "node:path";
import { type ImportSpecifier, parse } from "es-module-lexer/minimal";
import { readSource } from "../package/source-hash.ts";
import { withSyncEsbuild } from "./esbuild-service.ts";

/** The folder of the package.json that applies to a folder. */
export const packageFolderOf = (folder: string): string | undefined => {
  if (basename(folder) === "node_modules") return undefined;
  if (existsSync(join(folder, "package.json"))) return folder;
  return dirname(folder) === folder ? undefined : packageFolderOf(dirname(folder));
};

/** The field `type` of the package.json that applies to a folder. */
export const packageType = (folder: string): unknown => {
  const root = packageFolderOf(folder);
  return root && JSON.parse(readSource(root, join(root, "package.json")).text).type;
};

/** The `import` and `export … from` statements of JavaScript. */
export const staticImports = (code: string): readonly ImportSpecifier[] => parse(code)[0].filter(({ d }) => d === -1);

/** Whether a file's extension or package.json says that it is an ES module. */
export const isDeclaredModule = (path: string): boolean =>
  path.endsWith(".mts") || (!path.endsWith(".cts") && packageType(dirname(path)) === "module");

/** The names of CommonJS that compiled code declares itself, as in `const require = createRequire(…)`. */
const declaredCommonJsNames = (code: string): readonly string[] =>
  code.match(/(?<=^(?:const|let) )(?:__dirname|__filename|require|module|exports)(?= )/gm) ?? [];

/** Whether a file with this compiled code is CommonJS. `module.exports` works in any type of package. */
export const isCommonJs = (path: string, code: string): boolean => {
  if (parse(code)[1].length > 0) return false;
  if (path.endsWith(".cts")) return true;
  // A file that declares such a name itself is an ES module, because the declaration would be an error in CommonJS.
  if (declaredCommonJsNames(code).length > 0) return false;
  // Keep a declared ES module with imports as it is. If it were compiled to CommonJS, its imports would become calls of
  // `require`, and the imported modules could not use top-level `await`.
  if (isDeclaredModule(path) && staticImports(code).length > 0) return false;
  const { metafile } = withSyncEsbuild(({ buildSync }) =>
    buildSync({ stdin: { contents: code }, format: "esm", metafile: true, write: false, logLevel: "silent" }),
  );
  const { format } = Object.values(metafile.inputs)[0]!;
  if (format !== undefined) return format === "cjs" && !path.endsWith(".mts");
  // Look at the source, because imports and exports of types leave no trace in the compiled code.
  return !isDeclaredModule(path) && !/^\s*(?:import|export)\s/m.test(readFileSync(path, "utf8"));
};
