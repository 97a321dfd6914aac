// The modules of one process. They are compiled once in a thread, and evaluated for each start of a program.
import { basename } from "node:path";
import { builtinOf } from "../node/builtins.ts";
import { watchImplicitGlobals } from "../node/globals.ts";
import { refuse } from "../node/patch.ts";
import { outside, perProcess, running } from "../process/simulated-process.ts";
import { CommonJsModules } from "./commonjs-modules.ts";
import { type CompiledFile, compiledFile, preloaderIn } from "./compiled-files.ts";
import { loadEnvFiles } from "./env-files.ts";
import { EsModules } from "./es-modules.ts";
import { hashingAddonAt, isHashingAddon } from "./hashing-addons.ts";
import { hostFileAt } from "./host-files.ts";
import { moduleClass } from "./module-class.ts";
import { exportValue, type Namespace, newNamespace } from "./namespaces.ts";
import { isThreadStream, threadStreamClass } from "./pino-transport.ts";
import { sharedModules } from "./shared-modules.ts";

const writtenFile = (path: string, text: string): CompiledFile =>
  path.endsWith(".json")
    ? { kind: "json", value: () => JSON.parse(text.replace(/^\uFEFF/, "")) }
    : refuse(`code from the simulated disk (${basename(path)})`, "create the file before you start quorate");

const addonAt = (path: string): CompiledFile =>
  outside(() => isHashingAddon(path))
    ? { kind: "simulated", value: () => hashingAddonAt(path) }
    : refuse(
        `the native addon ${path.split("/node_modules/").at(-1)}`,
        "of all addons, only those of the packages bcrypt and argon2 can run inside",
        path,
      );

const fileAt = (path: string): CompiledFile | undefined => {
  if (path.startsWith("node:") || sharedModules.has(path)) return undefined;
  if (path.endsWith(".node")) return addonAt(path);
  if (!path.startsWith("/")) refuse(`an import of ${path.slice(0, 40)}`, "import a file");
  const onHost = hostFileAt(path);
  if (onHost.kind === "written") return writtenFile(path, onHost.text);
  if (onHost.kind === "missing")
    throw Object.assign(new Error(`Cannot find module '${path}'`), { code: "MODULE_NOT_FOUND" });
  if (isThreadStream(path)) return { kind: "simulated", value: threadStreamClass };
  const file = outside(() => compiledFile(path));
  if (file.kind === "commonjs" && !file.isStrict) watchImplicitGlobals();
  return file.kind === "refused" ? refuse(file.what, file.remedy, path) : file;
};

const preloadedBy = (option: "require" | "import"): readonly string[] =>
  running().command.startup?.options.flatMap(({ kind, value }) => (kind === option ? value : [])) ?? [];

const inTurn = async (steps: readonly (() => Promise<unknown>)[]): Promise<void> => {
  for (const step of steps) await step();
};

class ModuleSet {
  readonly #commonJs: CommonJsModules = new CommonJsModules({
    fileAt,
    provided: (path) => sharedModules.get(path) ?? this.builtin(path.slice("node:".length)),
    requireEsModule: (path) => this.#es.require(path),
    importerOf: (path) => this.#es.importerOf(path),
  });
  readonly #es: EsModules = new EsModules({
    fileAt,
    require: (path) => this.#commonJs.require(path, null),
    // In TypeScript, `require.main === module` is compiled to a comparison with `import.meta`.
    setMain: (meta) => {
      this.#commonJs.main = meta;
    },
  });
  #moduleModule: object | undefined;

  builtin(name: string): unknown {
    if (name === "process" || name === "console") return globalThis[name];
    if (name !== "module") return builtinOf(name);
    this.#moduleModule ??= moduleClass(this.#commonJs, this.#es);
    return this.#moduleModule;
  }

  /** Evaluates the preloaded modules, and then the program's first file. If that succeeds, `loaded` gets its exports. */
  start(loaded: (exports: Namespace) => void): void {
    const process = running();
    const path = process.command.file;
    const preloader = preloaderIn(process.folder);
    loadEnvFiles();
    for (const specifier of preloadedBy("require")) this.#commonJs.preload(specifier, preloader);
    const imports = preloadedBy("import").map((specifier) => () => this.#es.importerOf(preloader)(specifier));
    if (imports.length === 0 && fileAt(path)?.kind !== "module") {
      const namespace = newNamespace();
      exportValue(namespace, this.#commonJs.require(path, null));
      return loaded(namespace);
    }
    process.isLoading = true;
    const importMain = () => this.#es.import({ path, query: "" });
    const imported = (imports.length === 0 ? importMain() : inTurn(imports).then(importMain)).finally(() => {
      process.isLoading = false;
    });
    imported.then(
      ({ namespace }) => loaded(namespace),
      (error) => process.uncaught(error, "unhandledRejection"),
    );
  }
}

/** The modules of the running process. */
export const modules: () => Pick<ModuleSet, "start" | "builtin"> = perProcess(() => new ModuleSet());
