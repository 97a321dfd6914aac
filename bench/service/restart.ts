import { spawnSync } from "node:child_process";
import { readdirSync, readFileSync, statSync } from "node:fs";
import { join } from "node:path";
import type { LogFrom } from "./system.ts";

const filesOf = (folder: string): string[] => readdirSync(folder).map((name) => join(folder, name));

/** The total size of a folder's files. Compaction may delete a segment during the scan. */
export const folderBytes = (folder: string): number =>
  filesOf(folder).reduce((sum, file) => sum + (statSync(file, { throwIfNoEntry: false })?.size ?? 0), 0);

/** Reads a folder's files sequentially, and returns the elapsed milliseconds. */
export const readFolder = (folder: string): number => {
  const started = performance.now();
  for (const file of filesOf(folder)) readFileSync(file);
  return performance.now() - started;
};

/** Loads a folder's files into the page cache or evicts them from it. Eviction needs Linux and GNU dd. */
export const preparePageCache = (folder: string, from: LogFrom): void => {
  if (from === "memory") return void readFolder(folder);
  for (const file of filesOf(folder)) {
    const args = [`of=${file}`, "oflag=nocache", "conv=notrunc,fdatasync", "count=0", "status=none"];
    if (spawnSync("dd", args).status !== 0) throw new Error(`dd failed to evict ${file} from the page cache`);
  }
};
