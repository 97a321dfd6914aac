/*
 * The pure modules of this package keep no state of a process, so all programs get the thread's own instance. V8 then
 * keeps their optimized code, which it would discard for the new classes of each start. `npm run bench -- programs`
 * shows the gain in the store's figure.
 */

import { readFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { fileURLToPath, pathToFileURL } from "node:url";
import { parse } from "es-module-lexer/minimal";
import { assert } from "../../model/index.ts";
import { builtFile } from "../../tools/package/built-files.ts";
import { libraryPath } from "../../tools/user-files/library-imports.ts";

const pureEntries = ["programs", "check", "model", "protocols", "machines"];

/** By path. */
export const sharedModules: Map<string, object> = new Map();

const importsOf = (path: string): readonly string[] =>
  parse(readFileSync(path, "utf8"))[0].flatMap(({ d, n }) => (d === -1 ? n! : []));

/** The build keeps the course in a folder of its own. */
const courseFolder = fileURLToPath(builtFile("chunks/course/"));

/** Loads the modules that a file needs, and the file itself unless it needs the course. Returns whether it did. */
const share = async (path: string, known: Map<string, boolean>): Promise<boolean> => {
  if (path.startsWith(courseFolder)) return false;
  if (known.has(path)) return known.get(path)!;
  known.set(path, true);
  for (const specifier of importsOf(path)) {
    assert(specifier.startsWith("."), `${path} must be pure, but it imports ${specifier}`);
    if (!(await share(join(dirname(path), specifier), known))) known.set(path, false);
  }
  if (known.get(path)) sharedModules.set(path, await import(pathToFileURL(path).href));
  return known.get(path)!;
};

/**
 * Loads the pure entries and all that they import, except the course. Few programs use the textbook, and those evaluate
 * it at each start, like their own code.
 */
export const loadSharedModules = async (): Promise<void> => {
  const known = new Map<string, boolean>();
  for (const name of pureEntries) await share(libraryPath(`quorate/${name}`, "")!, known);
};
