import { accessSync, constants, statSync } from "node:fs";
import { delimiter, join, resolve } from "node:path";

/** The endings of the files that Windows can start, in the order in which cmd.exe tries them. */
const windowsEndings = [".com", ".exe", ".bat", ".cmd"];

const isExecutable = (path: string): boolean => {
  try {
    accessSync(path, constants.X_OK);
    return statSync(path).isFile();
  } catch {
    return false;
  }
};

/**
 * The absolute path of the program at `path`, if there is one. On Windows the ending may be left out. A file without an
 * ending doesn't count there: npm and Gradle put a shell script of that name beside each batch file.
 */
export const programAt = (path: string, platform: NodeJS.Platform = process.platform): string | undefined => {
  const isComplete = platform !== "win32" || windowsEndings.some((ending) => path.toLowerCase().endsWith(ending));
  const found = (isComplete ? [path] : windowsEndings.map((ending) => path + ending)).find(isExecutable);
  return found === undefined ? undefined : resolve(found);
};

/** Finds a program as the system's shell does: by its path, or on the PATH. Windows tries the current folder first. */
export const findProgram = (name: string): string | undefined => {
  if (/[\\/]/.test(name)) return programAt(name);
  const path = (process.env["PATH"] ?? "").split(delimiter);
  const folders = process.platform === "win32" ? [".", ...path.map((folder) => folder.replaceAll('"', ""))] : path;
  for (const folder of folders) {
    const found = programAt(join(folder, name));
    if (found !== undefined) return found;
  }
  return undefined;
};
