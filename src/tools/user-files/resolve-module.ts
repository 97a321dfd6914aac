import { realpathSync, statSync } from "node:fs";
import { isBuiltin } from "node:module";
import { resolve } from "node:path";
import { fileURLToPath } from "node:url";
import { withSyncEsbuild } from "./esbuild-service.ts";
import { isInPackage, needsCompiler } from "./module-path.ts";

export type ImportKind = "import-statement" | "dynamic-import" | "require-call";

/** With these loaders, esbuild finds a file without following its imports. */
const emptyLoaders = Object.fromEntries(
  ["", ".ts", ".mts", ".cts", ".tsx", ".js", ".mjs", ".cjs", ".jsx", ".json", ".node"].map(
    (extension) => [extension, "empty"] as const,
  ),
);

/** esbuild's own orders. It tries none in node_modules unless one has the loader for JavaScript, hence `.none`. */
const projectExtensions = [".tsx", ".ts", ".jsx", ".js", ".json", ".none"];
const packageExtensions = [".jsx", ".js", ".tsx", ".ts", ".json", ".none"];

const askEsbuild = (specifier: string, folder: string, kind: ImportKind, extensions: string[]): string | undefined => {
  const contents = `${kind === "require-call" ? "require" : "import"}(${JSON.stringify(specifier)});`;
  const { metafile } = withSyncEsbuild(({ buildSync }) =>
    buildSync({
      stdin: { contents, resolveDir: folder },
      absWorkingDir: folder,
      bundle: true,
      write: false,
      metafile: true,
      platform: "node",
      conditions: ["module-sync"],
      loader: { ...emptyLoaders, ".none": "js" },
      resolveExtensions: extensions,
      logLevel: "silent",
    }),
  );
  const name = Object.keys(metafile.inputs).find((input) => input !== "<stdin>" && !input.startsWith("<data:"));
  // esbuild keeps a query, as in "./a.js?2", in the name.
  return name && resolve(folder, name.replace(/\?[^/]*$/, ""));
};

/**
 * The file that an import in a folder names by the rules of TypeScript: other extensions, folders, `paths` of
 * tsconfig.json. Undefined if there is none.
 */
export const resolveAsTypeScript = (specifier: string, folder: string, kind: ImportKind): string | undefined => {
  if (isBuiltin(specifier)) return undefined;
  try {
    const written = specifier.startsWith("file:") ? fileURLToPath(specifier) : specifier;
    const path = resolve(folder, written);
    // Most imports name a file exactly, and to ask esbuild takes milliseconds.
    if (/^\.\.?\//.test(written) && statSync(path, { throwIfNoEntry: false })?.isFile()) return realpathSync(path);
    const found = askEsbuild(written, folder, kind, projectExtensions);
    const isPackageSource = found !== undefined && isInPackage(found) && needsCompiler(found);
    return isPackageSource ? askEsbuild(written, folder, kind, packageExtensions) : found;
  } catch {
    // Node's own error for the import is the better one.
    return undefined;
  }
};
