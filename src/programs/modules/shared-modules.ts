/*
 * The pure modules of this package keep no state of a process, so all programs get the thread's own instance. V8 then
 * keeps their optimized code, which it would discard for the new classes of each start. `npm run bench -- programs`
 * shows the gain in the store's figure.
 */
import { readFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { pathToFileURL } from "node:url";
import { parse } from "es-module-lexer/minimal";
import { assert } from "../../model/index.ts";
import { libraryPath } from "../../tools/user-files/library-imports.ts";

const pureEntries = ["programs", "check", "model", "protocols", "machines"];

/** By path. */
export const sharedModules: Map<string, object> = new Map();

const importsOf = (path: string): readonly string[] =>
  parse(readFileSync(path, "utf8"))[0].flatMap(({ d, n }) => (d === -1 ? n! : []));

/** Loads the pure entries, and all that they import. */
export const loadSharedModules = async (): Promise<void> => {
  const paths = new Set(pureEntries.map((name) => libraryPath(`quorate/${name}`, "")!));
  for (const path of paths) {
    for (const specifier of importsOf(path)) {
      assert(specifier.startsWith("."), `${path} must be pure, but it imports ${specifier}`);
      paths.add(join(dirname(path), specifier));
    }
    sharedModules.set(path, await import(pathToFileURL(path).href));
  }
};
