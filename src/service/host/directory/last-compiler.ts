import type { Files } from "../files/files.ts";
import { findSuperblock } from "../repair/found-superblock.ts";
import { readLog } from "../wal/read-log.ts";
import { bootsRecord, hostPath, oneCompilerRecord } from "./host-records.ts";

/**
 * What compiled the state machine at the last start from a directory: the simulator's compiler, another one, or none,
 * because the directory has never been started.
 */
export type LastCompiler = "simulator" | "other" | "none";

/** The superblock gets these records before the log does. So the log is read only if the superblock lacks them. */
const hostRecordsIn = async (files: Files, directory: string): Promise<ReadonlyMap<string, unknown>> => {
  const { content } = await findSuperblock(files, directory);
  const records = new Map<string, unknown>();
  for (const { path, name, value } of content?.records ?? []) if (path === hostPath) records.set(name, value);
  if (records.has(bootsRecord)) return records;
  for await (const line of readLog(directory, { files, values: true }))
    if (line.kind === "set" && line.path === hostPath) records.set(line.name, line.value);
  return records;
};

/** It changes nothing, so it needs no lock. */
export const lastCompilerOf = async (files: Files, directory: string): Promise<LastCompiler> => {
  try {
    const records = await hostRecordsIn(files, directory);
    if (!records.has(bootsRecord)) return "none";
    return records.get(oneCompilerRecord) === records.get(bootsRecord) ? "simulator" : "other";
  } catch {
    // The start reports the damage.
    return "other";
  }
};
