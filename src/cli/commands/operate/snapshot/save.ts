import { rmSync } from "node:fs";
import type { Output } from "../../../../service/client/backup/export-backup.ts";
import { type SaveOptions, saveSnapshot } from "../../../../service/client/backup/save-snapshot.ts";
import { DownloadError } from "../../../../service/client/backup/snapshot-download.ts";
import type { VerifiedSnapshot } from "../../../../service/client/backup/snapshot-reader.ts";
import { readClusterFile } from "../../../../service/wire/index.ts";
import { CliError, usage } from "../../../../tools/errors/cli-error.ts";
import { exitUnavailable } from "../../../../tools/errors/exit-code.ts";
import { type ClusterFlags, clusterFileOf } from "../../../options/cluster-flags.ts";
import { standardOutput, writeNewFile } from "../../../options/new-file.ts";
import { loginOf } from "../../../options/passwords.ts";
import { ProgressLine } from "../../../terminal/progress.ts";
import { complain, print, printJson } from "../../../terminal/terminal.ts";
import { deleteOldBackups, newBackupFile } from "./backup-folder.ts";
import { reportBackup } from "./report-backup.ts";
import { checkReplaceable, readingSnapshot, snapshotJson, snapshotText, transferText } from "./snapshot-file.ts";

/** Options of `quorate snapshot save`. */
export interface SaveFlags extends ClusterFlags {
  readonly serializable?: boolean;
  readonly member?: number;
  readonly keep?: number;
  readonly timeout: number;
}

const attemptsMax = 5;

const saveWithProgress = async (options: SaveOptions, output: Output): Promise<VerifiedSnapshot> => {
  let text = (): string => "waiting for a replica";
  let startedAtMs: number | undefined;
  const progress = new ProgressLine(() => text());
  const onProgress: SaveOptions["onProgress"] = ({ member, bytes: stateBytes }, bytes) => {
    startedAtMs ??= performance.now();
    // The size of the state only approximates that of the file.
    text = () => `saving from replica ${member} · ${transferText(bytes, stateBytes, startedAtMs!)}`;
  };
  try {
    return await saveSnapshot({ ...options, onProgress }, output);
  } finally {
    progress.end();
  }
};

const saveToFile = async (options: SaveOptions, path: string): Promise<VerifiedSnapshot> => {
  const avoided = new Set<number>();
  for (let attempt = 1; ; attempt++) {
    try {
      return await writeNewFile(path, (output) => saveWithProgress({ ...options, avoided }, output));
    } catch (error) {
      if (!(error instanceof DownloadError) || attempt === attemptsMax) throw error;
      avoided.add(error.member);
      complain(`quorate: ${error.message}. Starting again.`);
    }
  }
};

/** Adds a backup to a folder. Older backups are deleted only after the new file has been read back. */
const saveToFolder = async (options: SaveOptions, folder: string, keep: number, json: boolean): Promise<void> => {
  const { cluster } = options.cluster;
  const path = newBackupFile(folder, cluster, new Date());
  await saveToFile(options, path);
  const verified = await readingSnapshot(path, "verifying", (reader) => reader.end()).catch((error: unknown) => {
    // A damaged file would count as one of the backups to keep.
    rmSync(path, { force: true });
    throw error;
  });
  if (!(await reportBackup(options)))
    complain("warning: the backup is complete, but no replica could be notified, so QuorateBackupMissing may fire");
  const deleted = await deleteOldBackups(path, cluster, keep);
  if (json) printJson({ ...snapshotJson(path, verified), deleted });
  else print(`saved ${path}\n${snapshotText(verified)}${deleted.map((file) => `deleted ${file}\n`).join("")}`);
};

/** `quorate snapshot save FILE`, or `quorate snapshot save DIR --keep N`. */
export const save = async (path: string, flags: SaveFlags): Promise<number> => {
  const cluster = readClusterFile(clusterFileOf(flags));
  if (cluster.consensus === "pbft")
    throw usage("a snapshot comes from one replica, which may lie in a cluster on PBFT: use `quorate kv export`");
  const options: SaveOptions = {
    cluster,
    consistency: flags.serializable === true ? "serializable" : "linearizable",
    timeoutMs: flags.timeout * 1_000,
    member: flags.member,
    ...(await loginOf(flags)),
  };
  if (flags.keep !== undefined) {
    await saveToFolder(options, path, flags.keep, flags.json === true);
    return 0;
  }
  if (path === "-") {
    if (process.stdout.isTTY || flags.json === true)
      throw usage("- writes the snapshot itself to the standard output: redirect it, and leave out --json");
    await saveWithProgress(options, standardOutput).catch((error: unknown) => {
      if (!(error instanceof DownloadError)) throw error;
      throw new CliError(exitUnavailable, `${error.message}, so the output is incomplete: discard it, and save again`);
    });
    return 0;
  }
  await checkReplaceable(path, (header) => header.cluster === cluster.cluster);
  const saved = await saveToFile(options, path);
  if (flags.json === true) printJson(snapshotJson(path, saved));
  else print(`saved ${path}\n${snapshotText(saved)}`);
  return 0;
};
