// `require`, and the cache of the modules that it has loaded.
import { isBuiltin } from "node:module";
import { dirname, join, resolve } from "node:path";
import { refuse, wrongType } from "../node/patch.ts";
import { outside, running } from "../process/simulated-process.ts";
import { type CompiledFile, resolvedRequire, searchFolders } from "./compiled-files.ts";
import { resolveOnHost } from "./host-files.ts";
import { isOptionalAddon, missingAddon } from "./optional-addons.ts";

interface CommonJsModule {
  readonly id: string;
  readonly filename: string;
  readonly path: string;
  readonly parent: CommonJsModule | null;
  readonly children: unknown[];
  readonly paths: readonly string[];
  exports: unknown;
  loaded: boolean;
  require?: unknown;
}

/** What `require` needs of the other kinds of module. */
export interface CommonJsSite {
  /** Undefined for a module that needs no evaluation, such as a built-in one. */
  fileAt(path: string): CompiledFile | undefined;
  provided(path: string): unknown;
  requireEsModule(path: string): unknown;
  importerOf(path: string): unknown;
}

export const noHooks = "hooks can't change how modules are loaded; run the program without the hook";

const find = (specifier: unknown, importer: string): string => {
  if (typeof specifier !== "string") throw wrongType("id", "string");
  try {
    const path = outside(() => resolvedRequire(specifier, importer));
    if (!outside(() => isOptionalAddon(specifier, importer, path))) return path;
    running().machine.leaveOut(`the optional native addon ${specifier}`);
    throw missingAddon(specifier);
  } catch (error) {
    const path = resolveOnHost(specifier, importer, ["", ".js", ".json", "/index.js", "/index.json"]);
    if (path === undefined) throw error;
    return path;
  }
};

const findFrom = (specifier: string, [folder = "/", ...others]: readonly string[]): string => {
  try {
    return find(specifier, join(resolve(running().folder, folder), "index.js"));
  } catch (error) {
    if (others.length === 0) throw error;
    return findFrom(specifier, others);
  }
};

const newModule = (id: string, filename: string, parent: CommonJsModule | null): CommonJsModule => {
  const path = dirname(filename);
  return { id, filename, path, parent, children: [], paths: [...searchFolders(path)], exports: {}, loaded: false };
};

export class CommonJsModules {
  readonly cache: { [path: string]: CommonJsModule } = Object.create(null);
  /** The value of `require.extensions`. A handler does no harm until a file needs it. */
  readonly extensions: object = Object.create(null);
  /** The value of `require.main`. */
  main: object | undefined;
  readonly #site: CommonJsSite;

  constructor(site: CommonJsSite) {
    this.#site = site;
  }

  requireOf(importer: string, parent: CommonJsModule | null): object {
    const resolve = (specifier: string, options?: { readonly paths?: readonly string[] }): string => {
      if (isBuiltin(specifier)) return specifier;
      return options?.paths === undefined ? find(specifier, importer) : findFrom(specifier, options.paths);
    };
    resolve.paths = () => [...searchFolders(dirname(importer))];
    const require = (specifier: unknown): unknown => this.require(find(specifier, importer), parent);
    Object.assign(require, { resolve, cache: this.cache, extensions: this.extensions });
    return Object.defineProperty(require, "main", { get: () => this.main });
  }

  require(path: string, parent: CommonJsModule | null): unknown {
    if (path in this.cache) return this.cache[path]!.exports;
    const hooked = Object.keys(this.extensions).find((extension) => path.endsWith(extension));
    if (hooked !== undefined) refuse(`require.extensions for ${hooked}`, noHooks);
    const file = this.#site.fileAt(path);
    if (file === undefined) return this.#site.provided(path);
    if (file.kind === "module") return this.#site.requireEsModule(path);
    const module = this.#add(path, parent);
    const { exports, require } = module;
    try {
      if (file.kind === "json") module.exports = file.value();
      else file.body.call(exports, exports, require, module, path, module.path, this.#site.importerOf(path));
      module.loaded = true;
    } finally {
      if (!module.loaded) delete this.cache[path];
    }
    parent?.children.push(module);
    return module.exports;
  }

  /** Does what `--require` does. The module gets a parent, since some modules take the lack of one for being main. */
  preload(specifier: string, importer: string): void {
    this.require(find(specifier, importer), newModule("internal/preload", importer, null));
  }

  #add(filename: string, parent: CommonJsModule | null): CommonJsModule {
    const isMain = filename === running().command.file;
    const module = newModule(isMain ? "." : filename, filename, parent);
    if (isMain) this.main = module;
    if (isMain) Object.assign(running().events, { mainModule: module });
    module.require = this.requireOf(filename, module);
    this.cache[filename] = module;
    return module;
  }
}
