import { checkedCalls } from "../../service/checked-calls.ts";
import { type KeyValueClient, OperatorError } from "../../service/index.ts";
import { complain } from "../terminal.ts";
import type { BackupHeader } from "./backup-format.ts";
import { type FloorFlags, restoreAfter } from "./restore-floor.ts";

/** The store into which a backup is imported. */
export interface ImportTarget {
  readonly cluster: string;
  readonly origin: number | undefined;
  readonly revision: number;
  readonly isEmpty: boolean;
}

/** Tells this cluster from others with its name; undefined while it has replicas before 0.3.0. */
export const originOf = async ({ connection }: KeyValueClient): Promise<number | undefined> =>
  [...(await connection.status()).values()].find((report) => report?.origin !== undefined)?.origin;

const leasedKeysMax = 10_000;

/** Keys with a lease do not count: running clients take their locks again as soon as a new cluster is up. */
export const inspectTarget = async (client: KeyValueClient, cluster: string): Promise<ImportTarget> => {
  const { entries, more, revision } = await client.range({ prefix: "" }, { limit: leasedKeysMax, keysOnly: true });
  return { cluster, revision, origin: await originOf(client), isEmpty: !more && entries.every(({ lease }) => lease) };
};

/** Whether the store takes the place of the one that was exported. Otherwise the import must not disturb its clients. */
export const isReplacement = (target: ImportTarget, header: BackupHeader | null): boolean => {
  const isNamesake = header?.cluster === target.cluster;
  if (isNamesake && target.revision < header.revision) return true;
  if (isNamesake && header.origin !== undefined) return header.origin !== target.origin;
  return target.isEmpty;
};

/** Raises the revisions above a known one, and ends leases and watches. Returns the new revision, if the cluster can. */
export const raiseRevisions = async (
  client: KeyValueClient,
  known: number,
  flags: FloorFlags,
): Promise<number | null> => {
  const { lead } = checkedCalls.get(client.connection)!;
  let why = "this cluster uses PBFT";
  if (lead !== null) {
    const restore = restoreAfter(known, flags);
    try {
      await lead({ kind: "restore", restore });
      return restore.floor;
    } catch (error) {
      if (!(error instanceof OperatorError && error.why === "unsupported")) throw error;
      why = "a replica runs a release before 0.3.0";
    }
  }
  complain(`quorate: revisions are not raised, because ${why}. Restart all clients of the old cluster.`);
  return null;
};
