import type { Command } from "commander";
import { counted } from "../../../../model/text/numbers.ts";
import { type Exported, type ExportOptions, exportBackup } from "../../../../service/client/backup/export-backup.ts";
import { type Backup, openBackup } from "../../../../service/client/backup/open-backup.ts";
import { KeyValueClient } from "../../../../service/client/index.ts";
import { RangeBrokenError } from "../../../../service/client/kv/range-stream.ts";
import { readClusterFile } from "../../../../service/wire/index.ts";
import { usage } from "../../../../tools/errors/cli-error.ts";
import { type ClusterFlags, clusterFileOf } from "../../../options/cluster-flags.ts";
import { addClusterOptions, timeoutOption } from "../../../options/cluster-options.ts";
import type { Finish } from "../../../options/common-options.ts";
import { standardOutput, writeNewFile } from "../../../options/new-file.ts";
import { loginOf } from "../../../options/passwords.ts";
import { floorWarnings, revisionOption, warnOf } from "../../../options/restore-floor.ts";
import { complain, print, printJson } from "../../../terminal/terminal.ts";
import { importBackup } from "./import-backup.ts";
import { type ImportTarget, inspectTarget, isRestore, raiseRevisions, type TargetFlags } from "./import-target.ts";

/** Options of `quorate kv export`. */
export interface ExportFlags extends ClusterFlags {
  readonly prefix?: string;
  readonly out?: string;
  readonly serializable?: boolean;
  readonly timeout: number;
}

/** Options of `quorate kv import`. */
export interface ImportFlags extends ClusterFlags, TargetFlags {
  readonly timeout: number;
}

/**
 * The maximum number of attempts of an export to a file. An export starts over if its replica stops and no other
 * replica can continue it.
 */
const attemptsMax = 5;

const exportToFile = async (options: ExportOptions, path: string): Promise<Exported> => {
  for (let attempt = 1; ; attempt++) {
    try {
      return await writeNewFile(path, (output) => exportBackup(options, output));
    } catch (error) {
      if (!(error instanceof RangeBrokenError) || attempt === attemptsMax) throw error;
      complain(`quorate: ${error.message} The export starts again.`);
    }
  }
};

/** `quorate kv export`: writes all keys of one revision as JSON lines. */
const exportKeys = async (flags: ExportFlags): Promise<number> => {
  const { prefix = "", out, serializable = false, timeout } = flags;
  const options: ExportOptions = {
    cluster: readClusterFile(clusterFileOf(flags)),
    prefix,
    consistency: serializable ? "serializable" : "linearizable",
    timeoutMs: timeout * 1_000,
    ...(await loginOf(flags)),
  };
  if (out === undefined) {
    await exportBackup(options, standardOutput);
    return 0;
  }
  const exported = await exportToFile(options, out);
  if (flags.json === true) printJson({ file: out, ...exported });
  else print(`${counted(exported.count, "key")} of revision ${exported.revision} saved in ${out}\n`);
  return 0;
};

/**
 * Imports a backup as a restore. Before the first key it raises the store's revision, so that no key gets a revision
 * that was used before. After the last key it ends all leases again.
 */
const restoreBackup = async (
  backup: Backup,
  client: KeyValueClient,
  target: ImportTarget,
  flags: ImportFlags,
): Promise<number> => {
  const raisedTo = await raiseRevisions(client, Math.max(target.revision, backup.header?.revision ?? 0), flags);
  if (raisedTo === null) return importBackup(backup, client);
  warnOf(floorWarnings(raisedTo, flags, target.servesEtcd));
  complain("Restoring. If this is interrupted, repeat it with --overwrite --restore.");
  const count = await importBackup(backup, client, "--overwrite --restore");
  // End the leases again: a client that took a lock during the import has seen only some of the keys, and the import
  // may have overwritten its writes.
  const { revision } = await client.range("\0", { countOnly: true });
  await raiseRevisions(client, revision, { revision: revision + 1 });
  complain(`Revisions continue above ${revision}. All leases and watches have ended.`);
  return count;
};

/** `quorate kv import FILE`: writes the keys of a backup. */
const importKeys = async (path: string, flags: ImportFlags): Promise<number> => {
  if (flags.restore === false && flags.revision !== undefined)
    throw usage("--revision raises the revisions, and --no-restore keeps them: give only one");
  const backup = await openBackup(path);
  try {
    await using client = await KeyValueClient.open({
      cluster: clusterFileOf(flags),
      timeoutMs: flags.timeout * 1_000,
      ...(await loginOf(flags)),
    });
    const target = await inspectTarget(client, readClusterFile(clusterFileOf(flags)).cluster);
    const restores = isRestore(target, backup.header, flags);
    if (!restores && flags.restore === undefined && target.origin !== backup.header?.origin)
      complain(
        "Revisions and leases are kept. If this cluster replaces a lost one,\nimport again with --overwrite --restore.",
      );
    const count = await (restores ? restoreBackup(backup, client, target, flags) : importBackup(backup, client));
    const skipped = backup.count - count;
    if (flags.json === true) printJson({ count, ...(skipped > 0 && { skipped }) });
    else print(`${counted(count, "key")} written${skipped > 0 ? `, ${skipped} with a lease skipped` : ""}\n`);
    return 0;
  } finally {
    await backup.close();
  }
};

export const declareBackups = (kv: Command, finish: Finish): void => {
  addClusterOptions(
    kv
      .command("export")
      .summary("export all keys at one revision")
      .description(
        "Writes all keys and values of one revision as JSON lines, while the cluster keeps running. The last line has a checksum, which `quorate kv import` verifies.",
      ),
  )
    .option("--prefix <PREFIX>", "only keys that begin with PREFIX")
    .option("--out <FILE>", "write to a file, which appears under its name once it is complete")
    .option("--serializable", "read from one replica only; the result may be stale")
    .addOption(timeoutOption())
    .action(async (flags) => finish(await exportKeys(flags)));
  addClusterOptions(
    kv
      .command("import")
      .summary("import the keys of an export")
      .description(
        "Verifies the whole file, then writes its keys. If the cluster is new, and takes the place of the exported one, its revisions are raised, and all its leases and watches end. If an import is interrupted, repeat it with --overwrite, and in such a cluster with --restore too.",
      )
      .argument("<FILE>"),
  )
    .option("--overwrite", "import into a store that has keys: keys in the file are replaced, others stay")
    .option("--restore", "raise the revisions and end leases and watches in any case")
    .option("--no-restore", "only write the keys")
    .addOption(revisionOption())
    .addOption(timeoutOption())
    .action(async (file, flags) => finish(await importKeys(file, flags)));
};
