// Finds and compiles the files of programs, once in a thread. Call these functions outside of any process.
import { createRequire, isBuiltin } from "node:module";
import { basename, dirname, join, relative } from "node:path";
import { fileURLToPath, pathToFileURL } from "node:url";
import { compileFunction } from "node:vm";
import { readSource, sourceHash } from "../../tools/package/source-hash.ts";
import { inlineMapComment } from "../../tools/user-files/built-map.ts";
import type { ModuleRequest, ProgramFile } from "../../tools/user-files/compile-for-programs.ts";
import { announceCode } from "../../tools/user-files/late-code.ts";
import { isUsersFile } from "../../tools/user-files/library-imports.ts";
import { urlOfImport } from "../../tools/user-files/module-hooks.ts";
import { isInPackage } from "../../tools/user-files/module-path.ts";
import { type NodeFunction, refusing } from "../node/patch.ts";
import { compileCached } from "./cached-compiler.ts";
import { wantsDecoratorMetadata } from "./decorator-metadata.ts";
import { withEvaluatedImports } from "./evaluated-imports.ts";
import { remembered } from "./remembered.ts";
import { scriptNameOf } from "./stack-traces.ts";

/** A file that would behave differently from the output of the project's own compiler. */
export interface RefusedFile {
  readonly kind: "refused";
  readonly what: string;
  readonly remedy: string;
}

/** A generator: its first step passes the module's exports on, and its second step evaluates the module. */
export type ModuleBody = (
  define: (getters: object) => void,
  meta: object,
  load: (specifier: string) => Promise<object>,
  ...namespaces: readonly object[]
) => Generator | AsyncGenerator;

export type CompiledFile =
  | { readonly kind: "json"; readonly value: () => unknown }
  /** A module whose exports the simulation makes. */
  | { readonly kind: "simulated"; readonly value: () => unknown }
  | { readonly kind: "commonjs"; readonly body: NodeFunction; readonly isStrict: boolean }
  | {
      readonly kind: "module";
      readonly requests: readonly ModuleRequest[];
      readonly awaits: boolean;
      readonly body: ModuleBody;
    };

const commonJsNames = ["exports", "require", "module", "__filename", "__dirname", "$load$"];

const strictDirective = /^(?:\s|\/\/.*\n|\/\*(?:[^*]|\*(?!\/))*\*\/)*["']use strict["']/;

/** Debuggers know a compiled script by the URL of its file, and find its lines through its map. */
const debuggerComments = (path: string, { map, debuggerMap = map }: ProgramFile): string =>
  debuggerMap === undefined ? "" : `\n//# sourceURL=${pathToFileURL(path)}${inlineMapComment(debuggerMap)}`;

/** The compiler has replaced every `import()` that it could see. */
const importModuleDynamically = refusing("import() in eval or in computed code", "write the import() as plain code");

const functionOf = (path: string, file: ProgramFile): CompiledFile => {
  const filename = scriptNameOf(path, file.map);
  const code = withEvaluatedImports(file.code) + debuggerComments(path, file);
  if (file.kind === "commonjs") {
    const body = compileFunction(code, commonJsNames, { filename, importModuleDynamically }) as NodeFunction;
    return { kind: "commonjs", body, isStrict: strictDirective.test(code) };
  }
  const { requests, awaits } = file;
  const names = ["$define$", "$meta$", "$load$", ...requests.map((_, at) => `$import${at}$`)];
  const head = `"use strict"; return ${awaits ? "async " : ""}function* (${names}) { $define$($exports$()); yield;`;
  return {
    kind: "module",
    requests,
    awaits,
    body: compileFunction(`${head}${code}\n}`, [], { filename, importModuleDynamically })(),
  };
};

/**
 * Makes a new copy of a JSON file's value at each call. V8 copies a literal several times faster than it parses the
 * text, and express loads a large table at each start. Only the key `__proto__` means something else in a literal.
 */
const jsonValueOf = (text: string): (() => unknown) =>
  JSON.stringify(JSON.parse(text)).includes('"__proto__"')
    ? () => JSON.parse(text)
    : (compileFunction(`return (${text})`) as () => unknown);

/** Most files of packages are plain CommonJS, which needs no compiler. */
const mayNeedCompiler = (path: string, text: string): boolean =>
  !/\.c?js$/.test(path) || !isInPackage(path) || /\bimport\s*[\s(.{*"'/]|\bexport[\s{*]/.test(text);

const announce = (path: string, text: string): void => {
  if (!isUsersFile(path)) return;
  announceCode({ name: relative(process.cwd(), path), hash: sourceHash([{ name: "", text }]) });
};

export const compiledFile: (path: string) => CompiledFile | RefusedFile = remembered((path: string) => {
  const { text } = readSource(dirname(path), path);
  announce(path, text);
  if (path.endsWith(".json")) return { kind: "json", value: jsonValueOf(text) };
  const plain = { kind: "commonjs", code: text.replace(/^#!/, "//") } as const;
  const file = mayNeedCompiler(path, text) ? compileCached(path) : plain;
  if (!wantsDecoratorMetadata(path, file.code)) return functionOf(path, file);
  const what = `the option emitDecoratorMetadata for ${basename(path)}`;
  return { kind: "refused", what, remedy: "compile the program with tsc, and run the output" };
});

/** `node:NAME` if a specifier names a built-in module. */
export const builtinPath = (specifier: string): string | undefined => {
  if (isBuiltin(specifier)) return `node:${specifier.replace(/^node:/, "")}`;
  if (!specifier.startsWith("node:")) return undefined;
  throw Object.assign(new Error(`No such built-in module: ${specifier}`), { code: "ERR_UNKNOWN_BUILTIN_MODULE" });
};

export const resolvedRequire: (specifier: string, importer: string) => string = remembered(
  (specifier: string, importer: string) => builtinPath(specifier) ?? createRequire(importer).resolve(specifier),
);

/** Node resolves `--import` and `--require` as if a file in the working folder had named them. */
export const preloaderIn = (folder: string): string => join(folder, "[preload]");

/** What an import names. A file is evaluated once for each query. */
export interface ImportTarget {
  readonly path: string;
  readonly query: string;
}

export const resolvedImport: (specifier: string, importer: string) => ImportTarget = remembered(
  (specifier: string, importer: string) => {
    const url = builtinPath(specifier) ?? urlOfImport(specifier, importer);
    if (!url.startsWith("file:")) return { path: url, query: "" };
    return { path: fileURLToPath(url), query: url.replace(/^[^?#]*/, "") };
  },
);

/** The folders in which `require` looks for a package. */
export const searchFolders: (folder: string) => readonly string[] = remembered((folder: string) => [
  ...(basename(folder) === "node_modules" ? [] : [join(folder, "node_modules")]),
  ...(dirname(folder) === folder ? [] : searchFolders(dirname(folder))),
]);
