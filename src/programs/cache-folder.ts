import { mkdirSync } from "node:fs";
import { homedir } from "node:os";
import { join } from "node:path";

/** A folder of the user's cache, which only the user can read. Call it with Node's real functions. */
export const cacheFolder = (name: string): string => {
  const folder = join(process.env["XDG_CACHE_HOME"] || join(homedir(), ".cache"), "quorate", name);
  mkdirSync(folder, { recursive: true, mode: 0o700 });
  return folder;
};
