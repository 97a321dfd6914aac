/*
 * A log with damage before its end can't be used, and without the log neither can the state machine's files. Both are
 * set aside, and kept until a leader has sent the first data: if the other replicas turn out to be damaged too, this is
 * the only data left.
 */
import { rmdir } from "node:fs/promises";
import { join } from "node:path";
import type { Files } from "../files/files.ts";

export const setAsideName = "damaged";

/**
 * Moves the files and then the log into the folder `damaged`. A crash halfway leaves a log that is still damaged or is
 * missing, so the next start notices the loss again.
 */
export const setDataAside = async (files: Files, directory: string): Promise<void> => {
  const aside = join(directory, setAsideName);
  await files.makeDirectory(aside);
  for (const folder of ["files", "log"]) {
    const names = await files.list(join(directory, folder));
    for (const name of names) await files.rename(join(directory, folder, name), join(aside, `${folder}-${name}`));
    // Removing a name that is already gone syncs the folder, so that the old names stay gone after a crash.
    if (names.length > 0) await files.remove(join(directory, folder, names[0]!));
  }
};

/** Whether a folder has the segments of a log that was set aside. */
export const holdsLogAside = async (files: Pick<Files, "list">, folder: string): Promise<boolean> =>
  (await files.list(folder)).some((name) => /^log-\d+\.wal$/.test(name));

export const bytesAside = async (files: Files, directory: string): Promise<number> => {
  const aside = join(directory, setAsideName);
  let bytes = 0;
  for (const name of await files.list(aside)) {
    const file = await files.open(join(aside, name));
    bytes += await file.size().finally(() => file.close());
  }
  return bytes;
};

/** Removes the data that was set aside. `owner` removes each file, and may keep its space for the reserve. */
export const removeDataAside = async (files: Files, directory: string, owner: Pick<Files, "remove">): Promise<void> => {
  const aside = join(directory, setAsideName);
  for (const name of await files.list(aside)) await owner.remove(join(aside, name));
  // An empty folder does no harm.
  await rmdir(aside).catch(() => undefined);
};
