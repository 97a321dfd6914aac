import { randomBytes } from "node:crypto";
import { statSync } from "node:fs";
import type { SnapshotReader, VerifiedSnapshot } from "../../../../client/backup/snapshot-reader.ts";
import { listed } from "../../../../model/text/lists.ts";
import { byteSize } from "../../../../model/text/numbers.ts";
import type { StateSize } from "../../../../replication/state-machine.ts";
import { usage } from "../../../../runners/cli-error.ts";
import { type AnyService, type ReplicaConfiguration, readReplicaConfiguration } from "../../../../server/index.ts";
import { accessWithoutTlsText } from "../../../../server/replica/event-text.ts";
import { RestoredDirectory } from "../../../../server/replica/restored-directory.ts";
import { type FloorFlags, restoreAfter } from "../../../options/restore-floor.ts";
import { complain, print, printJson } from "../../../terminal/terminal.ts";
import { loadService } from "../load-machine.ts";
import { type ReplicaFlags, replicaFilesOf } from "../replica-files.ts";
import { readingSnapshot, snapshotJson, snapshotText } from "./snapshot-file.ts";

/** Options of `quorate snapshot restore`. */
export interface RestoreFlags extends FloorFlags, ReplicaFlags {
  readonly machine?: string;
  readonly id?: string;
  readonly json?: boolean;
}

const checkConfiguration = ({ file, pbft, voters }: ReplicaConfiguration): void => {
  if (pbft !== undefined) throw usage("a cluster on PBFT has no snapshot files: use `quorate kv import`");
  if (voters.length === 0)
    throw usage(`a restore makes a new cluster: remove "joins" from ${file}, and list the same members in every file`);
};

const checkMachine = async (reader: SnapshotReader, { name, version }: AnyService["machine"]): Promise<void> => {
  const header = await reader.header();
  if (header.machine !== name || header.version > version)
    throw usage(
      `the snapshot is of "${header.machine}", version ${header.version}, but this replica runs "${name}", version ${version}: give the module of the right state machine with --machine`,
    );
};

/** What the state needs, and the configuration lacks. */
const warningsOf = ({ security }: ReplicaConfiguration, size: StateSize | null): readonly string[] => {
  const { bytes = 0, bytesMax = Number.POSITIVE_INFINITY, counts } = size ?? {};
  const warnings = counts?.["accessControl"] === 1 && security.kind !== "tls" ? [accessWithoutTlsText] : [];
  if (bytes <= bytesMax) return warnings;
  const sizes = `the state has ${byteSize(bytes)}, but the quota is ${byteSize(bytesMax)}`;
  return [...warnings, `${sizes}, so writes will fail: raise the quota (quotaBytes) of every replica`];
};

/** Restores all directories before it commits one, so that an interrupted command can be repeated. */
const restoreAll = async (
  path: string,
  configurations: readonly ReplicaConfiguration[],
  flags: RestoreFlags,
  id: string,
): Promise<VerifiedSnapshot> => {
  const directories: RestoredDirectory[] = [];
  let verified: VerifiedSnapshot | undefined;
  try {
    for (const configuration of configurations) directories.push(await RestoredDirectory.open(configuration));
    for (const [at, configuration] of configurations.entries()) {
      const { machine } = await loadService({ ...configuration, ...(flags.machine && { machine: flags.machine }) });
      verified = await readingSnapshot(path, `restoring replica ${configuration.member}`, async (reader) => {
        await checkMachine(reader, machine);
        if (at === 0) for (const directory of directories) await directory.begin();
        return directories[at]!.write(reader, machine, (after) => restoreAfter(after, flags), id);
      });
    }
    for (const directory of directories) await directory.commit();
    const warnings = configurations.flatMap((one, at) => warningsOf(one, directories[at]!.stateSize));
    for (const warning of new Set(warnings)) complain(`warning: ${warning}`);
    return verified!;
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
  const configurations = replicaFilesOf(flags).map((file) => readReplicaConfiguration(file));
  configurations.forEach(checkConfiguration);
  if (configurations.length > 1 && statSync(path, { throwIfNoEntry: false })?.isFIFO() === true)
    throw usage(`${path} is a pipe, but --data reads it once for each replica: give a file`);
  // A wrong clock or option should fail now, and not after the last byte.
  restoreAfter(0, flags);
  const { id = randomBytes(6).toString("hex") } = flags;
  if (!/^[\w-]{1,64}$/.test(id))
    throw usage("--id takes the id that the first restore has printed: letters, digits, - and _");
  const verified = await restoreAll(path, configurations, flags, id);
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
  const ends = verified.header.source === "etcd" ? "watches. The leases of etcd continue" : "leases and watches";
  print(
    `${path}\n${snapshotText(verified)}${lines.join("")}${next}When the cluster starts, it raises its revisions and ends ${ends}.\n`,
  );
  return 0;
};
