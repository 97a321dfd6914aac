import { mkdirSync, statSync } from "node:fs";
import { homedir } from "node:os";
import { join } from "node:path";

/** A folder of the user's cache. It has code that will run, so it must be private. Call it with Node's real functions. */
export const cacheFolder = (name: string): string => {
  const folder = join(process.env["XDG_CACHE_HOME"] || join(homedir(), ".cache"), "quorate", name);
  mkdirSync(folder, { recursive: true, mode: 0o700 });
  const { uid, mode } = statSync(folder);
  if (uid !== process.getuid!() || (mode & 0o077) !== 0) throw new Error(`other users have access to ${folder}`);
  return folder;
};
