import { existsSync, statfsSync } from "node:fs";
import { statfs } from "node:fs/promises";
import { dirname } from "node:path";

/** Whether the disk of a file, which need not exist, has free blocks but no free inodes. */
export const lacksInodes = (path: string): boolean => {
  try {
    const { files, ffree, bavail } = statfsSync(existsSync(path) ? path : dirname(path));
    // File systems without a fixed number of inodes report none at all.
    return files > 0 && ffree === 0 && bavail > 0;
  } catch {
    return false;
  }
};

/** The free space on the disk of a directory, updated on request. */
export class DiskUsage {
  /** Space available to this process, and the size of the file system. Zero until known. */
  freeBytes = 0;
  sizeBytes = 0;
  readonly #directory: string;
  #isUpdating = false;

  constructor(directory: string) {
    this.#directory = directory;
  }

  /** Queries the file system. If the disk hangs, only one query is pending at a time. */
  async update(): Promise<void> {
    if (this.#isUpdating) return;
    this.#isUpdating = true;
    try {
      const { bavail, blocks, bsize } = await statfs(this.#directory);
      this.freeBytes = bavail * bsize;
      this.sizeBytes = blocks * bsize;
    } catch {
      // A broken disk is noticed when the log is written.
    }
    this.#isUpdating = false;
  }
}
