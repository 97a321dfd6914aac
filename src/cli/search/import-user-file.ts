import { createRequire, register } from "node:module";
import { basename, join } from "node:path";
import { pathToFileURL } from "node:url";
import { builtFile, manifestUrl } from "../built-files.ts";
import { missing, usage } from "../cli-error.ts";
import type { HookData } from "./user-file-hooks.ts";

const stripsTypes = (): boolean =>
  Boolean((process.features as { readonly typescript?: string | false }).typescript ?? false);

/** The manifest of tsx, resolved from the user's file, from the working directory, or from this package. */
export const findTsx = (file: string): string | undefined => {
  for (const from of [file, join(process.cwd(), "x.js"), import.meta.url]) {
    try {
      return createRequire(from).resolve("tsx/package.json");
    } catch {
      // Not found: try the next place.
    }
  }
  return undefined;
};

/** The module hooks that this thread has: a second file may need more than the first. */
const registered = new Set<"names" | "types">();

/** Lets this thread import a user's file: resolves this package by name, and strips types where Node can't. */
export const registerHooks = (file: string): void => {
  const needsCompiler = /\.m?ts$/.test(file) && !stripsTypes();
  if (registered.has(needsCompiler ? "types" : "names")) return;
  const tsxManifest = needsCompiler ? findTsx(file) : undefined;
  if (needsCompiler && tsxManifest === undefined)
    throw missing(
      `Node ${process.versions.node} does not read TypeScript and tsx is not installed: run \`npm install --save-dev tsx\`, or use Node 22.18 or newer.`,
    );
  const data: HookData = { packageUrl: manifestUrl.href, tsxManifest };
  register(builtFile("cli/search/user-file-hooks.js"), { data });
  registered.add("names").add(needsCompiler ? "types" : "names");
};

/** Node's message when a file with `import` or `export` is loaded as CommonJS. */
const notCommonJs = /^(Cannot use import statement outside a module|Unexpected token 'export')/;

const reasonOf = (thrown: unknown, shown: string): string => {
  const reason = (thrown instanceof Error ? thrown.message : String(thrown)).split("\n").slice(0, 6).join(" ").trim();
  if (!notCommonJs.test(reason)) return reason;
  const renamed = basename(shown).replace(/\.([jt]s)$/, ".m$1");
  return `it is an ES module, and the package.json of its folder says "type": "commonjs". Write "type": "module" there, or name the file ${renamed}`;
};

const importModule = async (path: string, shown: string): Promise<{ readonly [name: string]: unknown }> => {
  try {
    return (await import(pathToFileURL(path).href)) as { readonly [name: string]: unknown };
  } catch (thrown) {
    throw usage(`${shown} cannot be loaded: ${reasonOf(thrown, shown)}`);
  }
};

/**
 * Loads a user's file in TypeScript or JavaScript. `quorate` in it means this package. Throws a usage error if that
 * fails.
 */
export const importUserFile = (path: string, shown: string): Promise<{ readonly [name: string]: unknown }> => {
  registerHooks(path);
  return importModule(path, shown);
};
