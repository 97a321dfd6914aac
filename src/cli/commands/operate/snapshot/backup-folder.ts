import { existsSync, statSync } from "node:fs";
import { readdir, rm } from "node:fs/promises";
import { basename, dirname, join } from "node:path";
import { errorText } from "../../../../service/host/error-text.ts";
import { usage } from "../../../../tools/errors/cli-error.ts";
import { headerOf } from "./snapshot-file.ts";

/** The cluster and the time in UTC, so that names sort by age. A killed command leaves a name with `.PID.part`. */
const backupName = /^(.+)-\d{8}T\d{6}Z\.snapshot(?:\.\d+\.part)?$/;

/**
 * The path for a new backup in a folder.
 *
 * @throws CliError if there is no such folder. It is not created, because its volume may just not be mounted.
 */
export const newBackupFile = (folder: string, cluster: string, now: Date): string => {
  if (!existsSync(folder) || !statSync(folder).isDirectory())
    throw usage(`--keep saves into a folder, but there is no folder ${folder}: create it first`);
  return join(folder, `${encodeURIComponent(cluster)}-${now.toISOString().replace(/[-:]|\.\d+/g, "")}.snapshot`);
};

/**
 * Deletes a cluster's backups in the folder of `newest`, until `keep` are left, and returns the deleted files. A file is
 * a backup of the cluster only if both its name and its header say so. Files with a later time than `newest` are
 * ignored, so that a clock that was once ahead can't make every new backup the oldest.
 */
export const deleteOldBackups = async (newest: string, cluster: string, keep: number): Promise<readonly string[]> => {
  const folder = dirname(newest);
  const isOlder = (name: string): boolean =>
    backupName.exec(name)?.[1] === encodeURIComponent(cluster) && name < basename(newest);
  const entries = await readdir(folder, { withFileTypes: true });
  const older = entries.flatMap((entry) => (entry.isFile() && isOlder(entry.name) ? join(folder, entry.name) : []));
  const deleted: string[] = [];
  let kept = 1;
  for (const file of older.sort().reverse()) {
    if ((await headerOf(file))?.cluster !== cluster) continue;
    if (kept >= keep) deleted.push(file);
    else if (!file.endsWith(".part")) kept++;
  }
  for (const file of deleted)
    await rm(file, { force: true }).catch((error: Error) => {
      throw usage(`${newest} is saved, but ${file} cannot be deleted (${errorText(error)}): check its permissions`);
    });
  return deleted;
};
