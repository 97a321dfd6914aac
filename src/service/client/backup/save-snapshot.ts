import { setTimeout as sleep } from "node:timers/promises";
import type { NodeId } from "../../../model/index.ts";
import type { Address } from "../../host/index.ts";
import { isAccessRefusal } from "../../replication/access-control.ts";
import type { Consistency } from "../../replication/index.ts";
import { addressOf } from "../../wire/configuration-fields.ts";
import type { ClusterFile, ReplicaReport } from "../../wire/index.ts";
import type { SnapshotHeader } from "../../wire/snapshot-format.ts";
import type { LoginOptions } from "../client-options.ts";
import { withLogin } from "../connection/login-connector.ts";
import { socketConnector } from "../connection/socket-connector.ts";
import { ServiceConnection } from "../index.ts";
import { OperatorError } from "../service-errors.ts";
import { BackupError } from "./backup-error.ts";
import type { Output } from "./export-backup.ts";
import { DownloadError, downloadSnapshot } from "./snapshot-download.ts";
import { SnapshotReader, type VerifiedSnapshot } from "./snapshot-reader.ts";

export interface SaveOptions extends LoginOptions {
  readonly cluster: ClusterFile;
  readonly consistency: Consistency;
  /** How long to wait for some replica to start sending, and then for each further piece. */
  readonly timeoutMs: number;
  /** The only replica to ask. */
  readonly member?: NodeId | undefined;
  /** Replicas whose transfers broke. They are asked last. */
  readonly avoided?: ReadonlySet<NodeId>;
  readonly onProgress?: (header: SnapshotHeader, bytes: number) => void;
}

interface Source {
  readonly member: NodeId;
  readonly address: Address;
}

const retryMs = 200;
/**
 * The share of the timeout that one replica gets to start sending, so that a hanging replica leaves time for the
 * others.
 */
const firstShare = 1 / 3;

/**
 * The replicas to ask, in order. Followers come first, to spare the leader. For a serializable snapshot, the replica
 * that has applied the most entries comes first.
 */
const sourcesAmong = (reports: readonly ReplicaReport[], options: SaveOptions): readonly Source[] => {
  const { cluster, consistency, member: only, avoided } = options;
  const rankOf = ({ member, role, leader }: ReplicaReport): number => {
    if (avoided?.has(member) === true) return 3;
    if (consistency === "serializable") return 0;
    return leader === null ? 2 : Number(role === "leader");
  };
  return reports
    .filter(({ member }) => member === (only ?? member))
    .sort((one, other) => rankOf(one) - rankOf(other) || other.applied - one.applied)
    .flatMap(({ member, endpoints }) => {
      const own = cluster.members.find(({ id }) => id === member)?.client;
      const reported = addressOf(endpoints.find(({ id }) => id === member)?.client ?? "");
      const moved = reported?.host === own?.host && reported?.port === own?.port ? undefined : reported;
      return [own, moved].flatMap((address) => (address === undefined ? [] : [{ member, address }]));
    });
};

/**
 * Writes a download to `output` and verifies it on the way. A `DownloadError` before the first byte is returned instead
 * of thrown, so that the caller can try another replica.
 */
const copy = async (
  download: AsyncGenerator<Uint8Array>,
  member: NodeId,
  output: Output,
  { onProgress }: SaveOptions,
): Promise<VerifiedSnapshot | DownloadError> => {
  let header: SnapshotHeader | undefined;
  let written = 0;
  async function* tee(): AsyncGenerator<Uint8Array> {
    for await (const bytes of download) {
      await output.write(bytes);
      written += bytes.length;
      if (header !== undefined) onProgress?.(header, written);
      yield bytes;
    }
  }
  try {
    const reader = new SnapshotReader(`the snapshot from replica ${member}`, tee());
    header = await reader.header();
    return await reader.end();
  } catch (error) {
    if (!(error instanceof DownloadError)) throw error;
    if (error.why === "machine failed") throw new BackupError(`${error.message}. Repair the state or its \`slicing\``);
    if (isAccessRefusal(error.why)) throw new OperatorError(error.why, `no snapshot was saved: ${error.message}.`);
    if (written === 0) return error;
    throw error;
  } finally {
    await download.return(undefined);
  }
};

const failuresText = (failures: ReadonlyMap<NodeId, DownloadError>): string =>
  [...failures.values()].map(({ message }) => message).join("; ");

/**
 * Writes a snapshot file in bounded memory, from the first replica that starts to send a snapshot.
 *
 * @throws DownloadError if a transfer breaks; OperatorError if no replica starts in time; BackupError if none can.
 */
export const saveSnapshot = async (options: SaveOptions, output: Output): Promise<VerifiedSnapshot> => {
  const { cluster, consistency, timeoutMs, member: only } = options;
  const connector = withLogin(await socketConnector(cluster.security, cluster.cluster), options);
  await using connection = await ServiceConnection.open({ cluster });
  const until = performance.now() + timeoutMs;
  for (;;) {
    const statuses = await connection.status().catch((error: Error) => {
      if (performance.now() > until) throw error;
      return new Map<NodeId, ReplicaReport | null>();
    });
    if (only !== undefined && statuses.size > 0 && !statuses.has(only))
      throw new BackupError(`the cluster has no replica ${only}: its members are ${[...statuses.keys()].join(", ")}`);
    const reports = [...statuses.values()].filter((report) => report !== null);
    const failures = new Map<NodeId, DownloadError>();
    for (const source of sourcesAmong(reports, options)) {
      const times = { firstMs: Math.ceil(timeoutMs * firstShare), laterMs: timeoutMs };
      const download = downloadSnapshot(connector, { ...source, consistency, ...times });
      const end = await copy(download, source.member, output, options);
      if (!(end instanceof DownloadError)) return end;
      if (!failures.has(source.member)) failures.set(source.member, end);
    }
    if (performance.now() > until) {
      const cause =
        failuresText(failures) || `${only === undefined ? "no replica responds" : `replica ${only} does not respond`}`;
      const remedy = consistency === "linearizable" ? "Without a majority, add --serializable" : "Try again later";
      throw new OperatorError("timeout", `no snapshot was saved: ${cause}. ${remedy}.`);
    }
    await sleep(retryMs);
  }
};
