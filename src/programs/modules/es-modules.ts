// Links the graph of imports. `evaluation.ts` then runs its modules.
import { dirname } from "node:path";
import { pathToFileURL } from "node:url";
import { needsCompiler } from "../../tools/user-files/module-path.ts";
import { outside, running } from "../process/simulated-process.ts";
import { type CompiledFile, type ImportTarget, resolvedImport } from "./compiled-files.ts";
import { withFunction } from "./evaluated-imports.ts";
import { type Evaluable, evaluate } from "./evaluation.ts";
import { resolveOnHost } from "./host-files.ts";
import {
  asRequired,
  defineExports,
  exportAll,
  exportValue,
  type Namespace,
  newNamespace,
  sealExports,
} from "./namespaces.ts";
import { noteImport } from "./stand-in-advice.ts";
import { standInFor } from "./stand-ins.ts";

/** What `import` needs of the other kinds of module. */
export interface EsModuleSite {
  fileAt(path: string): CompiledFile | undefined;
  require(path: string): unknown;
  /** Gets the `import.meta` of the program's first file. */
  setMain(meta: object): void;
}

/** A module in the graph. Without `file`, it is one that `require` loads. */
interface Linked extends Evaluable {
  readonly path: string;
  readonly namespace: Namespace;
  readonly file: Extract<CompiledFile, { readonly kind: "module" }> | undefined;
  readonly dependencies: Linked[];
  body?: Generator | AsyncGenerator;
  required?: unknown;
}

const findReal = (specifier: string, importer: string): ImportTarget => {
  try {
    return outside(() => resolvedImport(specifier, importer));
  } catch (error) {
    const path = resolveOnHost(specifier.replace(/[?#].*/, ""), importer, [""]);
    if (path === undefined) throw error;
    return { path, query: specifier.replace(/^[^?#]*/, "") };
  }
};

const find = (specifier: string, importer: string): ImportTarget => {
  const standIn = standInFor(specifier, importer);
  const target = standIn === undefined ? findReal(specifier, importer) : { path: standIn, query: "" };
  noteImport(specifier, importer, target.path);
  return target;
};

const metaOf = ({ path, query }: ImportTarget): object => {
  const url = pathToFileURL(path).href + query;
  const resolve = (specifier: string): string => {
    if (/^\.{0,2}\//.test(specifier)) return new URL(specifier, url).href;
    const found = standInFor(specifier, path) ?? outside(() => resolvedImport(specifier, path)).path;
    return found.startsWith("/") ? pathToFileURL(found).href : found;
  };
  const main = "main" in import.meta && { main: path === running().command.file };
  return { dirname: dirname(path), filename: path, ...main, resolve, url };
};

const exportStars = ({ namespace, file, dependencies }: Linked): void => {
  for (const [at, { isStar }] of file!.requests.entries())
    if (isStar) exportAll(namespace, dependencies[at]!.namespace);
};

const hasStar = ({ file }: Linked): boolean => file?.requests.some(({ isStar }) => isStar) === true;

/** Throws if a module imports a name that one of these dependencies lacks. TypeScript may pass on the name of a type. */
const checkNames = ({ path, file, dependencies }: Linked, applies: (dependency: Linked) => boolean): void => {
  if (file === undefined || needsCompiler(path)) return;
  for (const [at, { specifier, names }] of file.requests.entries()) {
    const dependency = dependencies[at]!;
    const missing = applies(dependency) ? names.find((name) => !(name in dependency.namespace)) : undefined;
    if (missing !== undefined)
      throw new SyntaxError(`The requested module '${specifier}' does not provide an export named '${missing}'`);
  }
};

const runBody = (module: Linked): unknown => {
  const { namespace, file, dependencies, body } = module;
  for (const [at, { names }] of file!.requests.entries()) {
    const { namespace: imported, file: importedFile } = dependencies[at]!;
    if (importedFile === undefined) exportValue(imported, imported["default"], names);
  }
  exportStars(module);
  sealExports(namespace, hasStar(module));
  // The names of CommonJS are known only now. A module in a cycle may still get those of an `export *`.
  checkNames(module, (dependency) => dependency.file === undefined || !Object.isExtensible(dependency.namespace));
  return body!.next();
};

const awaitsIn = (module: Linked): boolean => {
  const graph = new Set([module]);
  for (const { dependencies } of graph) for (const dependency of dependencies) graph.add(dependency);
  return [...graph].some(({ awaits }) => awaits);
};

export class EsModules {
  readonly #site: EsModuleSite;
  readonly #linked = new Map<string, Linked>();
  /** A module that awaits can be evaluated only a few microtasks after it was linked. */
  readonly #linking: unknown[] = [];

  constructor(site: EsModuleSite) {
    this.#site = site;
  }

  /** As on Node, the modules run in a microtask. The namespace is wrapped, since it may export `then`. */
  async import(target: ImportTarget): Promise<{ readonly namespace: Namespace }> {
    const module = this.#linkGraph(target);
    await Promise.all(this.#linking.splice(0));
    await evaluate(module);
    return module;
  }

  /** The `import()` of a file. */
  importerOf(importer: string): (specifier: unknown) => Promise<Namespace> {
    return withFunction(async (specifier) => {
      const text = String(specifier);
      // Node reads the file first.
      await new Promise<void>((resolve) => running().pooled(resolve));
      return (await this.import(find(text, importer))).namespace;
    });
  }

  require(path: string): unknown {
    const module = this.#linkGraph({ path, query: "" });
    if (module.required !== undefined) return module.required;
    if (awaitsIn(module)) {
      const error = new Error(`require() cannot be used on an ESM graph with top-level await: ${path}`);
      throw Object.assign(error, { code: "ERR_REQUIRE_ASYNC_MODULE" });
    }
    void evaluate(module);
    module.required = asRequired(module.namespace);
    return module.required;
  }

  /** Gives the importers of built-in modules the functions that the program has replaced. */
  syncBuiltins(): void {
    for (const { path, namespace } of this.#linked.values()) {
      if (!path.startsWith("node:") || !("default" in namespace)) continue;
      for (const name of Object.keys(namespace)) Reflect.deleteProperty(namespace, name);
      exportValue(namespace, this.#site.require(path));
    }
  }

  /** If any new module can't be linked, none of them is kept. */
  #linkGraph(target: ImportTarget): Linked {
    const added = new Map<string, Linked>();
    const root = this.#link(target, added);
    for (const module of added.values())
      checkNames(module, (dependency) => dependency.file !== undefined && !hasStar(dependency));
    for (const [key, module] of added) this.#linked.set(key, module);
    return root;
  }

  #link(target: ImportTarget, added: Map<string, Linked>): Linked {
    const { path, query } = target;
    const known = this.#linked.get(path + query) ?? added.get(path + query);
    if (known !== undefined) return known;
    const compiled = this.#site.fileAt(path);
    const file = compiled?.kind === "module" ? compiled : undefined;
    const namespace = newNamespace();
    // With a query, JSON is read anew, and is not shared with `require`.
    const value = () => (compiled?.kind === "json" && query !== "" ? compiled.value() : this.#site.require(path));
    const load = () => exportValue(namespace, value(), compiled?.kind === "json" ? [] : undefined);
    const run = () => (file === undefined ? load() : runBody(module));
    const module: Linked = { path, namespace, file, dependencies: [], awaits: file?.awaits === true, run };
    added.set(path + query, module);
    if (file === undefined) return module;
    for (const { specifier } of file.requests) module.dependencies.push(this.#link(find(specifier, path), added));
    this.#instantiate(module, metaOf(target));
    return module;
  }

  #instantiate(module: Linked, meta: object): void {
    const { path, namespace, file, dependencies } = module;
    if (path === running().command.file) this.#site.setMain(meta);
    const { body, awaits } = file!;
    const define = (getters: object): void => defineExports(namespace, getters);
    module.body = body(define, meta, this.importerOf(path), ...dependencies.map((one) => one.namespace));
    const step = module.body.next();
    if (awaits) this.#linking.push(step);
    exportStars(module);
  }
}
