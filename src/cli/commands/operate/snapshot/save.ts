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
import { snapshotJson, snapshotText, transferText } from "./snapshot-file.ts";

/** Options of `quorate snapshot save`. */
export interface SaveFlags extends ClusterFlags {
  readonly serializable?: boolean;
  readonly member?: number;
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

/** `quorate snapshot save FILE`. */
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
  if (path === "-") {
    if (process.stdout.isTTY || flags.json === true)
      throw usage("- writes the snapshot itself to the standard output: redirect it, and leave out --json");
    await saveWithProgress(options, standardOutput).catch((error: unknown) => {
      if (!(error instanceof DownloadError)) throw error;
      throw new CliError(exitUnavailable, `${error.message}, so the output is incomplete: discard it, and save again`);
    });
    return 0;
  }
  const saved = await saveToFile(options, path);
  if (flags.json === true) printJson(snapshotJson(path, saved));
  else print(`saved ${path}\n${snapshotText(saved)}`);
  return 0;
};
