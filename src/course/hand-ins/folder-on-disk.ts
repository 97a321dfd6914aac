import { existsSync, realpathSync, statSync } from "node:fs";
import { basename, dirname, join, sep } from "node:path";
import { isModulePath } from "../../tools/user-files/module-path.ts";
import type { HandInFolder } from "../lab/exercises/hand-in-imports.ts";
import { handInBytesMax, handInText } from "./hand-in-text.ts";

/** A symbolic link counts only if it leads to a source file in the same folder or below. */
const textBelow = (folder: string, name: string): string | undefined => {
  if (!existsSync(join(folder, name))) return undefined;
  const real = realpathSync(join(folder, name));
  const stats = statSync(real);
  if (!real.startsWith(join(folder, sep)) || !isModulePath(real) || !stats.isFile()) return undefined;
  if (stats.size > handInBytesMax) throw new Error("it is larger than 1 MB");
  return handInText(real);
};

/** The files that a hand-in can reach. `path` is its real path. */
export const folderOnDisk = (path: string): HandInFolder => {
  const main = basename(path);
  const text = handInText(path);
  return { main, textOf: (name) => (name === main ? text : textBelow(dirname(path), name)) };
};
