import { existsSync, statSync, writeFileSync } from "node:fs";
import { dirname, resolve } from "node:path";
import { type CliError, missing, usage } from "../../tools/errors/cli-error.ts";

/** Refuses an output file that cannot be written, before a long search starts. */
export const checkOutputFile = (path: string | undefined): void => {
  if (path === undefined) return;
  if (path.trim() === "") throw usage("the path of the output file is empty: give one.");
  const full = resolve(path);
  const folder = dirname(full);
  if (!existsSync(folder)) throw usage(`there is no directory ${folder} for ${path}: create it first.`);
  if (!statSync(folder).isDirectory()) throw usage(`${folder} is not a directory: choose another place for ${path}.`);
  if (existsSync(full) && statSync(full).isDirectory()) throw usage(`${path} is a directory: give the path of a file.`);
};

const reasons: { readonly [code: string]: string } = {
  EACCES: "permission denied",
  EPERM: "permission denied",
  EROFS: "the disk is read-only",
  ENAMETOOLONG: "its name is too long",
  ENOTDIR: "a part of its path is not a directory",
};

/** The error for a write that the system refused. */
export const writeFailure = (path: string, thrown: unknown, remedy: string): CliError => {
  const { code = "", message } = thrown as NodeJS.ErrnoException;
  if (code === "ENOSPC" || code === "EDQUOT") return missing(`${path} cannot be written: the disk is full.`);
  return usage(`${path} cannot be written: ${reasons[code] ?? message}. ${remedy}`);
};

/**
 * Writes a file.
 *
 * @throws CliError if it cannot be written.
 */
export const writeOutputFile = (path: string, text: string): void => {
  try {
    writeFileSync(path, text);
  } catch (thrown) {
    throw writeFailure(path, thrown, "Choose a file in a directory that you may write to.");
  }
};
