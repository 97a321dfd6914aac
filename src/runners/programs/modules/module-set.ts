// The modules of one process. They are compiled once in a thread, and evaluated for each start of a program.
import { dirname } from "node:path";
import { fileURLToPath, pathToFileURL } from "node:url";
import { needsCompiler } from "../../user-files/module-path.ts";
import { packageFolderOf } from "../disk/originals.ts";
import { builtinOf } from "../node/builtins.ts";
import { builtin } from "../node/node-internals.ts";
import { refuse, refusing } from "../node/patch.ts";
import { outside, perProcess, running } from "../process/simulated-process.ts";
import { type CompiledFile, compiledFile, resolved } from "./compiled-files.ts";
import { defineExports, exportAll, exportValue, type Namespace, newNamespace } from "./namespaces.ts";

/** The entries of this package that are pure, by path. Programs get the thread's own instance, which is much faster. */
export const sharedModules: Map<string, object> = new Map();

interface CommonJsModule {
  readonly id: string;
  readonly filename: string;
  readonly path: string;
  readonly parent: CommonJsModule | null;
  readonly children: unknown[];
  readonly paths: string[];
  exports: unknown;
  loaded: boolean;
  require?: unknown;
}

/** A module in the graph of imports. Without `file`, it is one that `require` loads. */
interface Linked {
  readonly path: string;
  readonly namespace: Namespace;
  readonly file: Extract<CompiledFile, { readonly kind: "module" }> | undefined;
  readonly dependencies: Linked[];
  body?: Generator | AsyncGenerator;
  hasBegun?: true;
  /** Set once its evaluation has had to wait, or has failed. */
  outcome?: { readonly pending: Promise<unknown> } | { readonly error: unknown } | undefined;
}

const coded = (error: Error, code: string): Error => Object.assign(error, { code });

class ModuleSet {
  readonly #process = running();
  readonly #cache: { [path: string]: CommonJsModule } = Object.create(null);
  readonly #linked = new Map<string, Linked>();
  readonly #ownBuiltins = new Map<string, unknown>();
  /** A module that awaits can be evaluated only a few microtasks after it was linked. */
  readonly #linking: unknown[] = [];
  #main: object | undefined;

  #fileAt(path: string): CompiledFile | undefined {
    if (path.startsWith("node:") || sharedModules.has(path)) return undefined;
    if (path.endsWith(".node"))
      refuse(
        `the native addon ${path.split("/node_modules/").at(-1)}`,
        "only JavaScript and WebAssembly can run inside",
      );
    if (!path.startsWith("/")) refuse(`an import of ${path.slice(0, 40)}`, "import a file");
    this.#process.machine.files.mount(outside(() => packageFolderOf(dirname(path))));
    return outside(() => compiledFile(path));
  }

  builtin(name: string): unknown {
    if (name === "process" || name === "console") return globalThis[name];
    if (name !== "module") return builtinOf(name);
    if (!this.#ownBuiltins.has(name)) this.#ownBuiltins.set(name, this.#moduleModule());
    return this.#ownBuiltins.get(name);
  }

  #moduleModule(): object {
    const { builtinModules, isBuiltin, SourceMap } = builtin("module");
    const createRequire = (from: string | URL) =>
      this.#requireOf(String(from).startsWith("file:") ? fileURLToPath(from) : String(from), null);
    const Module = Object.assign(refusing("new Module"), builtinOf("module"));
    const idle = {
      enableCompileCache: () => ({ status: 3 }),
      syncBuiltinESMExports: () => undefined,
      findSourceMap: () => undefined,
    };
    return Object.assign(
      Module,
      { Module, builtinModules, isBuiltin, SourceMap, createRequire, _cache: this.#cache },
      idle,
    );
  }

  #requireOf(importer: string, parent: CommonJsModule | null): object {
    const resolve = (specifier: string): string => outside(() => resolved("require", specifier, importer));
    const require = (specifier: string): unknown => this.#require(resolve(specifier), parent);
    return Object.defineProperty(Object.assign(require, { resolve, cache: this.#cache, extensions: {} }), "main", {
      get: () => this.#main,
    });
  }

  #require(path: string, parent: CommonJsModule | null): unknown {
    if (path in this.#cache) return this.#cache[path]!.exports;
    const file = this.#fileAt(path);
    if (file === undefined) return sharedModules.get(path) ?? this.builtin(path.slice("node:".length));
    if (file.kind === "module") return this.#requireModule(path);
    const module: CommonJsModule = {
      id: path,
      filename: path,
      path: dirname(path),
      parent,
      children: [],
      paths: [],
      exports: {},
      loaded: false,
    };
    if (path === this.#process.command.file) this.#main = module;
    this.#cache[path] = module;
    module.require = this.#requireOf(path, module);
    try {
      if (file.kind === "json") module.exports = JSON.parse(file.text);
      else
        file.body.call(
          module.exports,
          module.exports,
          module.require,
          module,
          path,
          module.path,
          this.#importerOf(path),
        );
      module.loaded = true;
    } finally {
      if (!module.loaded) delete this.#cache[path];
    }
    return module.exports;
  }

  #requireModule(path: string): unknown {
    const module = this.#link(path);
    if (this.#linking.length > 0 || this.#evaluate(module) !== undefined)
      throw coded(
        new Error(`require() cannot be used on an ESM graph with top-level await: ${path}`),
        "ERR_REQUIRE_ASYNC_MODULE",
      );
    const { namespace } = module;
    if ("module.exports" in namespace) return namespace["module.exports"];
    if ("default" in namespace && !("__esModule" in namespace))
      Object.defineProperty(namespace, "__esModule", { value: true });
    return namespace;
  }

  #importerOf(importer: string): (specifier: string) => Promise<object> {
    return async (specifier) => {
      // Node reads the file first.
      await new Promise<void>((resolve) => this.#process.pooled(resolve));
      return this.import(outside(() => resolved("import", String(specifier), importer)));
    };
  }

  /** Links and evaluates a module. The result is a promise only if some module awaits. */
  import(path: string): Namespace | Promise<Namespace> {
    const module = this.#link(path);
    const evaluate = () => this.#evaluate(module);
    const pending = this.#linking.length > 0 ? Promise.all(this.#linking.splice(0)).then(evaluate) : evaluate();
    return pending === undefined ? module.namespace : pending.then(() => module.namespace);
  }

  #link(path: string): Linked {
    if (this.#linked.has(path)) return this.#linked.get(path)!;
    const compiled = this.#fileAt(path);
    const file = compiled?.kind === "module" ? compiled : undefined;
    const module: Linked = { path, namespace: newNamespace(), file, dependencies: [] };
    this.#linked.set(path, module);
    if (file === undefined) return module;
    try {
      for (const { specifier } of file.requests)
        module.dependencies.push(this.#link(outside(() => resolved("import", specifier, path))));
    } catch (error) {
      this.#linked.delete(path);
      throw error;
    }
    const namespaces = module.dependencies.map(({ namespace }) => namespace);
    const { body } = file;
    module.body = body(
      (getters) => defineExports(module.namespace, getters),
      this.#metaOf(path),
      this.#importerOf(path),
      ...namespaces,
    );
    const step = module.body.next();
    if (file.awaits) this.#linking.push(step);
    this.#exportStars(module);
    return module;
  }

  #metaOf(path: string): object {
    const resolve = (specifier: string): string => {
      const found = /^\.{0,2}\//.test(specifier)
        ? new URL(specifier, pathToFileURL(path)).href
        : outside(() => resolved("import", specifier, path));
      return found.startsWith("/") ? pathToFileURL(found).href : found;
    };
    const main = path === this.#process.command.file;
    const meta = { dirname: dirname(path), filename: path, main, resolve, url: pathToFileURL(path).href };
    // In TypeScript, `require.main === module` is compiled to a comparison with `import.meta`.
    if (main) this.#main = meta;
    return meta;
  }

  #exportStars({ namespace, file, dependencies }: Linked): void {
    for (const [at, { isStar }] of file!.requests.entries())
      if (isStar) exportAll(namespace, dependencies[at]!.namespace);
  }

  /** Returns a promise if the module or one of its dependencies awaits. */
  #evaluate(module: Linked): Promise<unknown> | undefined {
    if (module.outcome !== undefined && "error" in module.outcome) throw module.outcome.error;
    if (module.hasBegun) return module.outcome?.pending;
    module.hasBegun = true;
    try {
      if (module.file === undefined) return void exportValue(module.namespace, this.#require(module.path, null), []);
      const waits = module.dependencies.flatMap((dependency) => this.#evaluate(dependency) ?? []);
      const pending = waits.length > 0 ? Promise.all(waits).then(() => this.#runBody(module)) : this.#runBody(module);
      module.outcome = pending && {
        pending: pending.then(() => {
          module.outcome = undefined;
        }),
      };
      return module.outcome?.pending;
    } catch (error) {
      module.outcome = { error };
      throw error;
    }
  }

  #runBody(module: Linked): Promise<unknown> | undefined {
    const { path, file, dependencies, body } = module;
    this.#exportStars(module);
    for (const [at, { specifier, names }] of file!.requests.entries()) {
      const { namespace, file: imported } = dependencies[at]!;
      if (imported === undefined) exportValue(namespace, namespace["default"], names);
      // TypeScript may pass on the name of a type. A module in a cycle may still get the names of an `export *`.
      const mayLack = needsCompiler(path) || imported?.requests.some(({ isStar }) => isStar) === true;
      const missing = mayLack ? undefined : names.find((name) => !(name in namespace));
      if (missing !== undefined)
        throw new SyntaxError(`The requested module '${specifier}' does not provide an export named '${missing}'`);
    }
    const step = body!.next();
    return file!.awaits ? (step as Promise<unknown>) : undefined;
  }
}

/** The modules of the running process. */
export const modules: () => Pick<ModuleSet, "import" | "builtin"> = perProcess(() => new ModuleSet());
