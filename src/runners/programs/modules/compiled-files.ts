// Finds and compiles the files of programs, once in a thread. Call these functions outside of any process.
import { createRequire, isBuiltin } from "node:module";
import { dirname, relative } from "node:path";
import { fileURLToPath, pathToFileURL } from "node:url";
import { compileFunction } from "node:vm";
import { activity } from "../../../model/index.ts";
import { readSource, sourceHash } from "../../source-hash.ts";
import type { ModuleRequest, ProgramFile } from "../../user-files/compile-for-programs.ts";
import { announceCode } from "../../user-files/late-code.ts";
import { libraryPath } from "../../user-files/library-imports.ts";
import { callLoader } from "../../user-files/loader-calls.ts";
import { isInPackage } from "../../user-files/module-path.ts";
import type { NodeFunction } from "../node/patch.ts";
import { scriptNameOf } from "./stack-traces.ts";

/** A generator: its first step passes the module's exports on, and its second step evaluates the module. */
export type ModuleBody = (
  define: (getters: object) => void,
  meta: object,
  load: (specifier: string) => Promise<object>,
  ...namespaces: readonly object[]
) => Generator | AsyncGenerator;

export type CompiledFile =
  | { readonly kind: "json"; readonly text: string }
  | { readonly kind: "commonjs"; readonly body: NodeFunction }
  | {
      readonly kind: "module";
      readonly requests: readonly ModuleRequest[];
      readonly awaits: boolean;
      readonly body: ModuleBody;
    };

/** Remembers errors too, as Node does. */
const remembered = <Args extends readonly string[], Value>(
  compute: (...args: Args) => Value,
): ((...args: Args) => Value) => {
  const known = new Map<string, () => Value>();
  const outcomeOf = (args: Args): (() => Value) => {
    activity.beat();
    try {
      const value = compute(...args);
      return () => value;
    } catch (thrown) {
      const { name, message, code } = thrown as NodeJS.ErrnoException;
      // A new error each time, whose stack has the program's lines.
      return () => {
        throw Object.assign(name === "SyntaxError" ? new SyntaxError(message) : new Error(message), code && { code });
      };
    }
  };
  return (...args) => {
    const key = args.join("\0");
    return (known.get(key) ?? known.set(key, outcomeOf(args)).get(key)!)();
  };
};

const commonJsNames = ["exports", "require", "module", "__filename", "__dirname", "$load$"];

const functionOf = (path: string, file: ProgramFile): CompiledFile => {
  const filename = scriptNameOf(path, file.map);
  if (file.kind === "commonjs")
    return { kind: "commonjs", body: compileFunction(file.code, commonJsNames, { filename }) as NodeFunction };
  const { requests, awaits, code } = file;
  const names = ["$define$", "$meta$", "$load$", ...requests.map((_, at) => `$import${at}$`)];
  const head = `"use strict"; return ${awaits ? "async " : ""}function* (${names}) { $define$($exports$()); yield;`;
  return {
    kind: "module",
    requests,
    awaits,
    body: compileFunction(`${head}\n${code}\n}`, [], { filename, lineOffset: -1 })(),
  };
};

/** Most files of packages are plain CommonJS, which needs no compiler. */
const mayNeedCompiler = (path: string, text: string): boolean =>
  !/\.c?js$/.test(path) || !isInPackage(path) || /\bimport\s*[\s(.{*"'/]|\bexport[\s{*]/.test(text);

const announce = (path: string, text: string): void => {
  if (isInPackage(path) || libraryPath(path, "") !== undefined) return;
  announceCode({ name: relative(process.cwd(), path), hash: sourceHash([{ name: "", text }]) });
};

export const compiledFile: (path: string) => CompiledFile = remembered((path: string) => {
  const { text } = readSource(dirname(path), path);
  announce(path, text);
  if (path.endsWith(".json")) return { kind: "json", text };
  const plain = { kind: "commonjs", code: text.replace(/^#!/, "//") } as const;
  return functionOf(path, mayNeedCompiler(path, text) ? callLoader("compileForPrograms", path) : plain);
});

/** The path that an import names, or `node:NAME` for a built-in module. */
export const resolved: (how: "import" | "require", specifier: string, importer: string) => string = remembered(
  (how: "import" | "require", specifier: string, importer: string) => {
    if (isBuiltin(specifier)) return `node:${specifier.replace(/^node:/, "")}`;
    if (how === "require") return createRequire(importer).resolve(specifier);
    const url = callLoader("resolveImport", specifier, pathToFileURL(importer).href);
    return url.startsWith("file:") ? fileURLToPath(url) : url;
  },
);
