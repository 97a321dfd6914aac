import { randomBytes } from "node:crypto";
import { statSync } from "node:fs";
import { resolve } from "node:path";
import { listed } from "../../../../model/text/lists.ts";
import { byteSize } from "../../../../model/text/numbers.ts";
import type { VerifiedSnapshot } from "../../../../service/client/backup/snapshot-reader.ts";
import { keepingOwner } from "../../../../service/host/directory/directory-owner.ts";
import type { Restore } from "../../../../service/replication/index.ts";
import type { StateSize } from "../../../../service/replication/state-machine.ts";
import {
  type AnyService,
  type ReplicaConfiguration,
  readReplicaConfiguration,
} from "../../../../service/server/index.ts";
import { accessWithoutTlsText } from "../../../../service/server/replica/event-text.ts";
import { RestoredDirectory } from "../../../../service/server/replica/restored-directory.ts";
import type { SnapshotHeader } from "../../../../service/wire/snapshot-format.ts";
import { usage } from "../../../../tools/errors/cli-error.ts";
import { type FloorFlags, floorWarnings, restoreAfter, warnOf } from "../../../options/restore-floor.ts";
import { print, printJson } from "../../../terminal/terminal.ts";
import { loadService } from "../load-machine.ts";
import { type ReplicaFlags, replicaFilesOf } from "../replica-files.ts";
import { readingSnapshot, snapshotJson, snapshotText } from "./snapshot-file.ts";

/** Options of `quorate snapshot restore`. */
export interface RestoreFlags extends FloorFlags, ReplicaFlags {
  readonly directory?: string;
  readonly machine?: string;
  readonly id?: string;
  readonly json?: boolean;
}

const checkConfiguration = ({ file, pbft, voters }: ReplicaConfiguration): void => {
  if (pbft !== undefined) throw usage("a cluster on PBFT has no snapshot files: use `quorate kv import`");
  if (voters.length === 0)
    throw usage(`a restore makes a new cluster: remove "joins" from ${file}, and list the same members in every file`);
};

const checkMachine = (header: SnapshotHeader, { name, version }: AnyService["machine"]): void => {
  if (header.machine !== name || header.version > version)
    throw usage(
      `the snapshot is of "${header.machine}", version ${header.version}, but this replica runs "${name}", version ${version}: give the module of the right state machine with --machine`,
    );
};

/**
 * Refuses a restore that would lock every client out: access control is on, but there is neither a password nor TLS. No
 * client could then use the cluster, or turn its access control off.
 */
const checkWayIn = ({ accessControl, login }: SnapshotHeader, all: readonly ReplicaConfiguration[]): void => {
  const hasTls = all.some(({ security, etcd }) => security.kind === "tls" || etcd?.security?.kind === "tls");
  if (accessControl === true && login === undefined && !hasTls)
    throw usage(
      "this copy of etcd demands a user, but has no password, and the replica has no TLS for certificates. Give the replicas certificates, or copy again: with --user to keep that password, or with --no-users to serve every client",
    );
};

/**
 * The revision at which the restored store continues. A copy of etcd has lost no revisions, so it needs no jump ahead.
 */
const restoreOf = ({ source }: SnapshotHeader, after: number, flags: FloorFlags): Restore =>
  restoreAfter(after, source === "etcd" ? { revision: flags.revision ?? after + 1 } : flags);

const withoutUsersText =
  "this copy of etcd was made without users and roles, so the cluster will serve every client. If etcd has users, copy it again";

/** Warns if the configuration lacks something that the restored state needs: TLS, or a large enough quota. */
const warningsOf = ({ security }: ReplicaConfiguration, size: StateSize | null): readonly string[] => {
  const { bytes = 0, bytesMax = Number.POSITIVE_INFINITY, counts } = size ?? {};
  const warnings = counts?.["accessControl"] === 1 && security.kind !== "tls" ? [accessWithoutTlsText] : [];
  if (bytes <= bytesMax) return warnings;
  const sizes = `the state has ${byteSize(bytes)}, but the quota is ${byteSize(bytesMax)}`;
  return [...warnings, `${sizes}, so writes will fail: raise the quota (quotaBytes) of every replica`];
};

/** A cluster may change its name in a restore, so another name is only a hint at a wrong file. */
const nameWarnings = ({ source, cluster }: SnapshotHeader, own: ReplicaConfiguration): readonly string[] =>
  source !== undefined || cluster === own.cluster
    ? []
    : [
        `the snapshot is of cluster ${JSON.stringify(cluster)}, not of ${JSON.stringify(own.cluster)}. If it is the wrong file, don't start the replica: delete ${own.directory}, and restore again`,
      ];

/** Restores all directories before it commits any of them, so that an interrupted command can be repeated. */
const restoreAll = async (
  path: string,
  configurations: readonly ReplicaConfiguration[],
  flags: RestoreFlags,
  id: string,
): Promise<{ readonly verified: VerifiedSnapshot; readonly revision: number }> => {
  using _owner = keepingOwner(...configurations.map(({ directory }) => directory));
  const directories: RestoredDirectory[] = [];
  let verified: VerifiedSnapshot | undefined;
  let revision = 0;
  try {
    for (const configuration of configurations) directories.push(await RestoredDirectory.open(configuration));
    for (const [at, configuration] of configurations.entries()) {
      const { machine } = await loadService({ ...configuration, ...(flags.machine && { machine: flags.machine }) });
      verified = await readingSnapshot(path, `restoring replica ${configuration.member}`, async (reader) => {
        const header = await reader.header();
        checkMachine(header, machine);
        checkWayIn(header, configurations);
        // A wrong clock or option should fail now, and not after the last byte.
        restoreOf(header, Math.floor(header.revision ?? 0), flags);
        if (at === 0) for (const directory of directories) await directory.begin();
        const declare = (after: number): Restore => {
          const declared = restoreOf(header, after, flags);
          revision = declared.floor;
          return declared;
        };
        return directories[at]!.write(reader, machine, declare, id);
      });
    }
    for (const directory of directories) await directory.commit();
    const { source, accessControl } = verified!.header;
    const servesEtcd = configurations.some(({ etcd }) => etcd !== undefined);
    warnOf([
      ...nameWarnings(verified!.header, configurations[0]!),
      ...configurations.flatMap((one, at) => warningsOf(one, directories[at]!.stateSize)),
      ...(source === "etcd" && accessControl === undefined ? [withoutUsersText] : []),
      ...floorWarnings(revision, flags, servesEtcd),
    ]);
    return { verified: verified!, revision };
  } catch (error) {
    if (error instanceof Error && directories.some(({ isUnfinished }) => isUnfinished))
      error.message = `${error.message.replace(/\.$/, "")}. The restore is unfinished: repeat it before you start the replica.`;
    throw error;
  } finally {
    for (const directory of directories) await directory[Symbol.asyncDispose]();
  }
};

/** `quorate snapshot restore FILE`. */
export const restore = async (path: string, flags: RestoreFlags): Promise<number> => {
  const place = flags.directory === undefined ? {} : { directory: resolve(flags.directory) };
  const configurations = replicaFilesOf(flags).map((file) => ({ ...readReplicaConfiguration(file), ...place }));
  configurations.forEach(checkConfiguration);
  if (configurations.length > 1 && statSync(path, { throwIfNoEntry: false })?.isFIFO() === true)
    throw usage(`${path} is a pipe, but --data reads it once for each replica: give a file`);
  const { id = randomBytes(6).toString("hex") } = flags;
  if (!/^[\w-]{1,64}$/.test(id))
    throw usage("--id takes the id that the first restore has printed: letters, digits, - and _");
  const { verified, revision } = await restoreAll(path, configurations, flags, id);
  const replicas = configurations.map(({ member, voters }) => ({
    member,
    voters,
    restoreId: id,
  }));
  if (flags.json === true) {
    printJson({ ...snapshotJson(path, verified), replicas });
    return 0;
  }
  const lines = replicas.map(({ member, restoreId }) => `replica ${member} is restored, with id ${restoreId}\n`);
  const others = replicas[0]!.voters.filter((voter) => !replicas.some(({ member }) => member === voter));
  const named = `${others.length === 1 ? "replica" : "replicas"} ${listed(others.map(String))}`;
  const unless = flags.id === undefined ? "" : ", unless you already have";
  const next = others.length === 0 ? "" : `Restore ${named} once, from the same file and with --id ${id}${unless}.\n`;
  const start =
    verified.header.source === "etcd"
      ? `The cluster continues at revision ${revision}, and ends watches.\nThe leases of etcd continue.`
      : "When the cluster starts, it raises its revisions and ends leases and watches.";
  print(`${path}\n${snapshotText(verified)}${lines.join("")}${next}${start}\n`);
  return 0;
};
