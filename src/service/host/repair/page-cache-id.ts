import { readFileSync } from "node:fs";
import { stat } from "node:fs/promises";

/** Linux draws this id anew at each boot. Other systems have no such file. */
const bootIdPath = "/proc/sys/kernel/random/boot_id";

/**
 * Identifies the page cache that holds a directory's unsynced writes. The id stays the same if a process is killed. It
 * changes if the machine restarts, if the volume moves to another machine, and if the directory is copied. Null if the
 * system reports no boot id.
 */
export const pageCacheIdOf = async (directory: string): Promise<string | null> => {
  try {
    const bootId = readFileSync(bootIdPath, "latin1").trim();
    // A container may hide the file behind an empty one.
    if (!/^[\da-f-]{36}$/.test(bootId)) return null;
    // A copy may reuse the inode of a deleted original, but not its time of birth.
    const { dev, ino, birthtimeNs } = await stat(directory, { bigint: true });
    return `${bootId} ${dev} ${ino} ${birthtimeNs}`;
  } catch {
    return null;
  }
};
