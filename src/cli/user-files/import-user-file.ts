import { existsSync } from "node:fs";
import { createRequire, isBuiltin } from "node:module";
import { dirname, resolve } from "node:path";
import { pathToFileURL } from "node:url";
import { manifestUrl } from "../built-files.ts";
import { usage } from "../cli-error.ts";
import { readSource, sourceHash } from "../source-hash.ts";
import { type Bundle, bundleUserFile, loadError, moduleContextKey } from "./bundle.ts";
import { libraryPath } from "./library-imports.ts";
import { mapStackTraces } from "./stack-traces.ts";

type Exports = { readonly [name: string]: unknown };

/** A user's file after it has run. */
export interface UserModule {
  readonly exports: Exports;
  /** The hash of all code that it loaded, except this package. */
  readonly hash: string;
}

/** What depends on the place of a source file, and would be lost in a bundle. */
interface ModuleContext {
  readonly meta: object;
  readonly require: NodeJS.Require;
  /** Replaces `import()` with a computed path. */
  readonly load: (specifier: unknown) => Promise<Exports>;
}

const { cache: requireCache } = createRequire(import.meta.url);
/** By code, so that a module runs once even if it is imported by two different paths. */
const urls = new Map<string, string>();
const bundles = new Map<string, Bundle>();
const modules = new Map<string, UserModule>();
/** The files of the current load. A thread loads one user's file at a time. */
const loadedPaths = new Set<string>();

const dataUrl = (type: string, text: string): string => `data:${type};base64,${Buffer.from(text).toString("base64")}`;

const bundleOnce = (specifier: string, folder: string): Bundle => {
  const key = `${folder}\0${specifier}`;
  const bundle = bundles.get(key) ?? bundleUserFile({ specifier, folder, platform: "node" });
  bundles.set(key, bundle);
  return bundle;
};

const evaluate = async ({ code, map, paths, isCommonJs }: Bundle): Promise<Exports> => {
  for (const path of paths) loadedPaths.add(path);
  if (!urls.has(code)) {
    // The inline map is for debuggers.
    const mapping = `//# sourceMappingURL=${dataUrl("application/json", JSON.stringify(map))}`;
    urls.set(code, dataUrl("text/javascript", `${code}//# sourceURL=${mapStackTraces(map)}\n${mapping}\n`));
  }
  const exports: Exports = await import(urls.get(code)!);
  return isCommonJs ? { default: exports["default"], ...Object(exports["default"]) } : exports;
};

const contextOf = (filename: string): ModuleContext => {
  const url = pathToFileURL(filename).href;
  const folder = dirname(filename);
  const require = createRequire(url);
  const resolveUrl = (specifier: string): string => {
    if (/^\.{0,2}\//.test(specifier) || URL.canParse(specifier)) return new URL(specifier, url).href;
    if (isBuiltin(specifier)) return `node:${specifier}`;
    return pathToFileURL(libraryPath(specifier, folder) ?? bundleOnce(specifier, folder).paths[0]!).href;
  };
  return {
    meta: { url, filename, dirname: folder, main: false, resolve: resolveUrl },
    require,
    load: async (specifier) =>
      isBuiltin(`${specifier}`) ? import(`${specifier}`) : evaluate(bundleOnce(`${specifier}`, folder)),
  };
};

/** Native addons differ between platforms, and this package has its own version. */
const isUsersCode = (path: string): boolean =>
  existsSync(path) &&
  !path.endsWith(".node") &&
  pathToFileURL(path).href !== manifestUrl.href &&
  libraryPath(path, "") === undefined;

const load = async (path: string): Promise<UserModule> => {
  Reflect.set(globalThis, Symbol.for(moduleContextKey), contextOf);
  const bundle = bundleOnce(path, dirname(path));
  const requiredBefore = new Set(Object.keys(requireCache));
  loadedPaths.clear();
  const exports = await evaluate(bundle);
  for (const required of Object.keys(requireCache))
    if (!requiredBefore.has(required) && isUsersCode(required)) loadedPaths.add(required);
  if (loadedPaths.size === new Set(bundle.paths).size) return { exports, hash: bundle.hash };
  // Computed imports or `createRequire` have loaded files that the bundler could not see.
  const folder = dirname(bundle.paths[0]!);
  return { exports, hash: sourceHash([...loadedPaths].map((loaded) => readSource(folder, loaded))) };
};

/**
 * Runs a user's file in TypeScript or JavaScript, once per thread. `quorate` in it means this package. Throws a usage
 * error that calls the file `shown`.
 */
export const importUserFile = async (path: string, shown: string): Promise<UserModule> => {
  const full = resolve(path);
  if (!existsSync(full)) throw usage(`${shown} cannot be loaded: there is no such file.`);
  try {
    const module = modules.get(full) ?? (await load(full));
    modules.set(full, module);
    return module;
  } catch (thrown) {
    throw loadError(shown, thrown);
  }
};
