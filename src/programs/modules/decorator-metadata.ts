// Only tsc knows the types that `emitDecoratorMetadata` records. Without them, dependency injection fails silently.
import { existsSync, readFileSync } from "node:fs";
import { createRequire } from "node:module";
import { dirname, join } from "node:path";
import { needsCompiler } from "../../tools/user-files/module-path.ts";

const baseOf = (config: string, specifier: string): readonly string[] => {
  try {
    return [createRequire(config).resolve(specifier)];
  } catch {
    // The compiler also goes on without a base that it can't find.
    return [];
  }
};

/** The option's value in a tsconfig.json, or in the files that it extends. */
const optionIn = (config: string, seen: readonly string[] = []): string | undefined => {
  if (seen.includes(config)) return undefined;
  const text = readFileSync(config, "utf8").replace(/("(?:[^"\\]|\\.)*")|\/\/.*|\/\*[\s\S]*?\*\//g, "$1");
  const [, extended = ""] = /"extends"\s*:\s*("[^"]*"|\[[^\]]*)/.exec(text) ?? [];
  const bases = [...extended.matchAll(/"([^"]*)"/g)].flatMap(([, specifier]) => baseOf(config, specifier!));
  const [, own] = /"emitDecoratorMetadata"\s*:\s*(\w+)/.exec(text) ?? [];
  return own ?? bases.map((base) => optionIn(base, [...seen, config])).findLast(Boolean);
};

const isSetFor = (folder: string): boolean => {
  const config = join(folder, "tsconfig.json");
  if (existsSync(config)) return optionIn(config) === "true";
  return dirname(folder) !== folder && isSetFor(dirname(folder));
};

/** Whether tsc would record types for the decorators in this compiled code. */
export const wantsDecoratorMetadata = (path: string, code: string): boolean =>
  needsCompiler(path) && /^var __decorateClass = /m.test(code) && isSetFor(dirname(path));
