import type { BackupHeader } from "../../../../service/client/backup/backup-format.ts";
import { checkedCalls } from "../../../../service/client/connection/checked-calls.ts";
import type { KeyValueClient } from "../../../../service/client/index.ts";
import { usage } from "../../../../tools/errors/cli-error.ts";
import { type FloorFlags, restoreAfter } from "../../../options/restore-floor.ts";
import { complain } from "../../../terminal/terminal.ts";

/** The store into which a backup is imported. */
export interface ImportTarget {
  readonly cluster: string;
  readonly origin: number | undefined;
  readonly revision: number;
  readonly keys: "none" | "leased" | "some";
  readonly isRestored: boolean;
  readonly servesEtcd: boolean;
}

const leasedKeysMax = 10_000;

/** Reads the facts about the store that decide whether an import is allowed, and whether it is a restore. */
export const inspectTarget = async (client: KeyValueClient, cluster: string): Promise<ImportTarget> => {
  const { entries, more, revision } = await client.range({ prefix: "" }, { limit: leasedKeysMax, keysOnly: true });
  const keys = more || entries.some(({ lease }) => !lease) ? "some" : entries.length > 0 ? "leased" : "none";
  const reports = [...(await client.connection.status()).values()];
  return {
    cluster,
    revision,
    keys,
    origin: reports.find((report) => report?.origin !== undefined)?.origin,
    isRestored: reports.some((report) => report?.isRestored),
    servesEtcd: reports.some((report) => report?.servesEtcd),
  };
};

/**
 * Whether the target store replaces the store that was exported. If not, the import must not disturb the target's
 * clients.
 */
const isReplacement = (
  { cluster, origin, revision, keys, isRestored }: ImportTarget,
  header: BackupHeader | null,
): boolean => {
  if (header?.cluster !== cluster) return keys === "none";
  const isBehind = revision < header.revision;
  if (header.origin !== undefined && header.origin === origin) return isBehind;
  if (keys === "none") return true;
  if (header.prefix !== undefined) return false;
  // A replacement cluster that has already been restored is in use, so this import is not another restore.
  return isBehind || (header.origin !== undefined && !isRestored);
};

/** The options that say whether an import may overwrite keys, and whether it is a restore. */
export interface TargetFlags extends FloorFlags {
  readonly overwrite?: boolean;
  readonly restore?: boolean;
}

/** Whether an import is a restore. @throws CliError if the store has keys that the user may not know of. */
export const isRestore = (target: ImportTarget, header: BackupHeader | null, flags: TargetFlags): boolean => {
  const restores = flags.restore ?? (flags.revision !== undefined || isReplacement(target, header));
  // A restore tolerates leased keys, because running clients take their locks again as soon as a new cluster is up.
  if (flags.overwrite === true || target.keys === "none" || (restores && target.keys === "leased")) return restores;
  throw usage(
    "the store already has keys; nothing was written. With --overwrite, keys in the file replace existing ones, and others stay",
  );
};

/**
 * Raises the store's revision above a given one, and ends all leases and watches. Returns the new revision, or null if
 * the cluster can't do this.
 */
export const raiseRevisions = async (
  client: KeyValueClient,
  known: number,
  flags: TargetFlags,
): Promise<number | null> => {
  const { lead } = checkedCalls.get(client.connection)!;
  if (lead !== null) {
    const restore = restoreAfter(known, flags);
    await lead({ kind: "restore", restore });
    return restore.floor;
  }
  if (flags.restore === true || flags.revision !== undefined)
    throw usage("revisions cannot be raised, because this cluster uses PBFT. To write only the keys, use --no-restore");
  complain(
    "quorate: revisions are not raised, because this cluster uses PBFT. Restart all clients of the old cluster.",
  );
  return null;
};
