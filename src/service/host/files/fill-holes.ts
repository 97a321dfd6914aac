import { stat } from "node:fs/promises";
import { DiskFullError } from "../errors.ts";
import type { LogFile } from "./files.ts";

/** The unit of `blocks` in the result of `stat`. */
const statBlockBytes = 512;

const hasHoles = (path: string): Promise<boolean> =>
  stat(path).then(
    ({ size, blocks }) => size - blocks * statBlockBytes >= statBlockBytes,
    // A custom implementation of `Files` may keep its files elsewhere.
    () => false,
  );

/**
 * Makes sure that the preallocated part of a file, from `offset` on, really holds disk space. A sparse copy turns its
 * zeros into holes. If the disk has no room, truncates the file to `keptLength`, so that its size promises no space.
 */
export const fillHoles = async (file: LogFile, path: string, offset: number, keptLength: number): Promise<void> => {
  if (!(await hasHoles(path))) return;
  const size = await file.size();
  try {
    await file.reserve(offset, Math.max(0, size - offset));
  } catch (error) {
    if (!(error instanceof DiskFullError)) throw error;
    await file.truncate(Math.min(size, keptLength));
  }
};
