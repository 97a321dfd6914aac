import type { Files } from "../files/files.ts";
import { findSuperblock } from "../repair/found-superblock.ts";
import { readLog } from "../wal/read-log.ts";
import { bootsRecord, hostPath, type Starter, type StarterRecord, starterRecord } from "./host-records.ts";

/** A release that records no starter is "unrecorded". A directory that was never started has "none". */
export type LastStarter = Starter | "unrecorded" | "none";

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

/** If neither the superblock nor the log can be read, no command is replayed, and the start reports the damage. */
const readableRecordsIn = (files: Files, directory: string): Promise<ReadonlyMap<string, unknown>> =>
  hostRecordsIn(files, directory).catch(() => new Map<string, unknown>());

/** The name of the state machine that a directory belongs to, if it has recorded that. */
export const machineOfDirectory = async (files: Files, directory: string): Promise<string | undefined> =>
  ((await readableRecordsIn(files, directory)).get(starterRecord) as StarterRecord | undefined)?.[2];

/** It changes nothing, so it needs no lock. */
export const lastStarterOf = async (files: Files, directory: string): Promise<LastStarter> => {
  const records = await readableRecordsIn(files, directory);
  if (!records.has(bootsRecord)) return "none";
  const [boots, starter] = (records.get(starterRecord) as StarterRecord | undefined) ?? [];
  return boots === records.get(bootsRecord) ? starter! : "unrecorded";
};
