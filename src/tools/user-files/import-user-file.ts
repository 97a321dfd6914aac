import { existsSync, realpathSync } from "node:fs";
import nodeModule, { createRequire } from "node:module";
import { dirname, isAbsolute, relative } from "node:path";
import { fileURLToPath, pathToFileURL } from "node:url";
import { missing, usage } from "../errors/cli-error.ts";
import { readSource, sourceHash } from "../package/source-hash.ts";
import { diagnose } from "./build-bundle.ts";
import { startSyncEsbuild } from "./esbuild-service.ts";
import { checkTsconfig, checkTsconfigOfReplica } from "./incomplete-tsconfig.ts";
import { announceCode } from "./late-code.ts";
import { isUsersFile, libraryPath } from "./library-imports.ts";
import { literalFiles } from "./literal-imports.ts";
import { loadError } from "./load-error.ts";
import { importedFiles, load, project, resolve } from "./module-hooks.ts";
import { mayImport } from "./module-path.ts";
import { hashOfProgram } from "./program-hash.ts";
import { onRequire } from "./require-hooks.ts";

type Exports = { readonly [name: string]: unknown };

/** A user's file after it has run. */
export interface UserModule {
  readonly exports: Exports;
  /** The hash of all code that it loaded, except this package. */
  readonly hash: string;
}

const { cache: requireCache } = createRequire(import.meta.url);
const modules = new Map<string, UserModule>();
let isRegistered = false;
let checksTsconfigs = false;

/** The hooks rely on the way Node loads modules. */
const requireNode = (): void => {
  const runtime = ["Bun", "Deno"].find((name) => name.toLowerCase() in process.versions);
  if (runtime !== undefined)
    throw missing(
      `${runtime} cannot load your own files for quorate: run the command with Node, as \`npx quorate\` does.`,
    );
};

const registerHooks = (): void => {
  if (isRegistered) return;
  requireNode();
  isRegistered = true;
  nodeModule.registerHooks({ resolve, load });
  process.setSourceMapsEnabled(true);
};

/** From now on, a file does not load if its code may depend on settings that its tsconfig.json fails to extend. */
const checkTsconfigs = (): void => {
  if (checksTsconfigs) return;
  checksTsconfigs = true;
  nodeModule.registerHooks({
    load(url, context, next) {
      if (url.startsWith("file:")) checkTsconfig(fileURLToPath(url));
      return next(url, context);
    },
  });
};

/** Lets this thread load users' files in a simulation. Needs the globals that a simulation forbids. */
export const registerLoader = (): void => {
  registerHooks();
  startSyncEsbuild();
};

const run = async (path: string): Promise<Exports> => {
  try {
    return await import(pathToFileURL(path).href);
  } catch (thrown) {
    if (thrown instanceof SyntaxError || Object(thrown).code === "ERR_MODULE_NOT_FOUND") diagnose(path);
    throw thrown;
  }
};

/**
 * The fields of `module.exports`, since Node detects only some of them as named exports. Undefined for an ES module.
 */
const commonJsExports = (path: string, namespace: Exports): Exports | undefined =>
  path in requireCache && requireCache[path]!.exports === namespace["default"]
    ? { default: namespace["default"], ...Object(namespace["default"]) }
    : undefined;

const loading = async <Loaded>(
  path: string,
  shown: string,
  use: (real: string) => Promise<Loaded>,
): Promise<Loaded> => {
  if (!existsSync(path)) throw usage(`${shown} cannot be loaded: there is no such file.`);
  try {
    return await use(realpathSync(path));
  } catch (thrown) {
    throw loadError(shown, thrown);
  }
};

/** The user's file that this thread searches. Undefined while a file loads. */
let searched: { readonly path: string; readonly seen: Set<string> } | undefined;

const hashOfRequired = (specifier: string, importer: string): string => {
  try {
    const path = createRequire(importer).resolve(specifier);
    // Don't hash a native addon, since its bytes differ between platforms.
    if (path.endsWith(".node")) return "native";
    const { text } = readSource(dirname(path), path);
    // This runs inside a step with a time limit, so only the imports of ES modules are followed. The dependencies of a
    // CommonJS module are announced anyway when it requires them.
    if (!mayImport(text)) return sourceHash([{ name: "", text }]);
    return hashOfProgram(path, [], project);
  } catch {
    // `require` reports the cause. The missing file still gets a hash, since a verdict may depend on that failure.
    return "missing";
  }
};

const announceLateRequire = (specifier: string, importer: string): void => {
  const key = `${importer}\0${specifier}`;
  if (searched === undefined || searched.seen.has(key)) return;
  searched.seen.add(key);
  const folder = dirname(searched.path);
  const portable = (path: string): string => (isAbsolute(path) ? relative(folder, path).replaceAll("\\", "/") : path);
  const name = `"${portable(specifier)}" in ${portable(importer)}`;
  announceCode({ name, hash: hashOfRequired(specifier, importer) });
};

/** The files that were required since the present user's file began to load. Undefined before the first one. */
let required: Set<string> | undefined;

const noteRequire = (specifier: string, importer: string): void => {
  if (searched !== undefined) return announceLateRequire(specifier, importer);
  try {
    required!.add(createRequire(importer).resolve(specifier));
  } catch {
    // Ignore the error here. The `require` call itself will throw it.
  }
};

const runAndHash = async (path: string): Promise<UserModule> => {
  registerLoader();
  checkTsconfigs();
  if (required === undefined) onRequire(noteRequire);
  const files = new Set<string>();
  required = files;
  const importedBefore = importedFiles.length;
  const namespace = await run(path);
  // Add the dependencies from the require cache. A module that was loaded for an earlier file does not call `require`
  // again, so its dependencies were not noted.
  for (const file of files)
    if (libraryPath(file, "") === undefined)
      for (const { filename } of requireCache[file]?.children ?? []) files.add(filename);
  const hash = hashOfProgram(path, [...importedFiles.slice(importedBefore), ...files], project);
  return { exports: commonJsExports(path, namespace) ?? namespace, hash };
};

/**
 * Runs a user's file in TypeScript or JavaScript, once per thread. `quorate` in it means this package. Throws a usage
 * error that calls the file `shown`.
 */
export const importUserFile = (path: string, shown: string): Promise<UserModule> =>
  loading(path, shown, async (real) => {
    if (searched?.path === real) return modules.get(real)!;
    searched = undefined;
    const module = modules.get(real) ?? (await runAndHash(real));
    modules.set(real, module);
    searched = { path: real, seen: new Set() };
    return module;
  });

type Export = readonly [name: string, value: unknown];

const importValues = (path: string, prepare: (real: string) => void): Promise<readonly Export[]> =>
  loading(path, path, async (real) => {
    prepare(real);
    const namespace = await run(real);
    return [...Object.entries(namespace), ...Object.entries(commonJsExports(real, namespace) ?? {})];
  });

/**
 * Runs the file of a replica's state machine. Returns its exports. A replica keeps its globals, so esbuild starts only
 * if a file needs it.
 */
export const importStateMachine = (path: string): Promise<readonly Export[]> =>
  importValues(path, (real) => {
    registerHooks();
    checkTsconfigs();
    // A file that a command requires must fail now. Later, this replica alone would skip that command.
    for (const file of literalFiles([real], isUsersFile)) checkTsconfigOfReplica(file);
  });

/**
 * Runs a teacher's file without hashing it, and returns its exports. It may lie in a student's project, so an incomplete
 * tsconfig.json does not stop it.
 */
export const importExports = async (path: string): Promise<readonly unknown[]> =>
  (await importValues(path, registerLoader)).map(([, value]) => value);
