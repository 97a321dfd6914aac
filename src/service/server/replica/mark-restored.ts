import { existsSync } from "node:fs";
import { join } from "node:path";
import { type DirectoryIdentity, identify, needFeatures } from "../../host/directory/directory-identity.ts";
import { DirectoryLock } from "../../host/directory/directory-lock.ts";
import { DirectoryRefusedError } from "../../host/errors.ts";
import { nodeFiles } from "../../host/files/node-files.ts";
import { ReserveFiles } from "../../host/files/reserve-files.ts";
import { CopiedFiles } from "../../host/repair/copied-files.ts";
import { assertEndIsKnown, findSuperblock, readingCopies, withCopies } from "../../host/repair/found-superblock.ts";
import { holdsLogAside, setAsideName } from "../../host/repair/set-aside.ts";
import { Superblock } from "../../host/repair/superblock.ts";
import { FullDiskWait } from "../../host/wal/full-disk-wait.ts";
import { readLog } from "../../host/wal/read-log.ts";
import { epochsFeature, floorOfStored, type Restore } from "../../replication/index.ts";
import type { ReplicaConfiguration } from "../config/replica-configuration.ts";
import { featuresIfWhole, writeMarker } from "./restore-marker.ts";

const lentBytes = 16_384;

/**
 * The revision floor of the last restore in a log, committed or not. It is 0 if there is no restore, and null if the
 * log has no entries.
 */
const lastFloorIn = async (directory: string): Promise<number | null> => {
  let floor: number | null = null;
  for await (const line of readLog(directory, { values: true }))
    if (line.kind === "append") floor = Math.max(floor ?? 0, floorOfStored(line.value));
  return floor;
};

const noDataError = async (directory: string): Promise<DirectoryRefusedError> => {
  const aside = join(directory, setAsideName);
  return new DirectoryRefusedError(
    (await holdsLogAside(nodeFiles, aside))
      ? `the log of ${directory} is damaged, and the replica has moved it to ${aside}: use a replica whose log is intact, or restore a snapshot. \`quorate log dump ${aside}\` prints the log up to the damage.`
      : `${directory} has no data: use a replica whose disk is intact, or copy its backup there first.`,
  );
};

/** Runs `work`. If the disk is full, the reserve frees the few blocks that the work needs. */
const withRoom = async (directory: string, work: () => Promise<void>): Promise<void> => {
  const reserve = await ReserveFiles.open(nodeFiles, join(directory, "reserve"));
  const fullDisk = new FullDiskWait((_error, shortage) => reserve.lend(lentBytes, shortage));
  await fullDisk.write({ path: directory, length: 0, bytes: 0 }, work);
};

const writeMarks = async (
  directory: string,
  identity: DirectoryIdentity,
  restore: Restore,
  acceptsLoss: boolean,
): Promise<void> => {
  // Read the superblock again, since an earlier attempt that failed on a full disk may have changed it.
  const superblock = await Superblock.open(nodeFiles, directory, await findSuperblock(nodeFiles, directory));
  try {
    const files = new CopiedFiles(nodeFiles, directory, superblock);
    const { features = [] } = identity;
    // Require the feature, so that an older release refuses the directory instead of ignoring the marker.
    if (!features.includes(epochsFeature)) await needFeatures(files, directory, identity, [...features, epochsFeature]);
    await writeMarker(files, directory, restore);
    // Accept the loss only after the marker is written: a start with a shorter log and no marker would repeat
    // revisions.
    if (!acceptsLoss) return;
    superblock.replaceRecords([]);
    await superblock.pending;
    await superblock.forgetSynced();
  } finally {
    await superblock.close();
  }
};

/**
 * Marks the directory of a stopped replica as restored. `restoreAfter` is called with the revision floor of the last
 * restore in the log. With `acceptsLoss`, the next start takes the log as it is. Otherwise that start still detects and
 * repairs the loss of synced writes.
 *
 * @throws DirectoryRefusedError, DirectoryLockedError, LogCorruptError.
 */
export const markRestored = async (
  { cluster, member, directory }: ReplicaConfiguration,
  restoreAfter: (after: number) => Restore,
  { acceptsLoss }: { readonly acceptsLoss: boolean },
): Promise<Restore> => {
  await featuresIfWhole(await readingCopies(nodeFiles, directory), directory);
  if (!existsSync(join(directory, "log"))) throw await noDataError(directory);
  const lock = await DirectoryLock.take(directory);
  try {
    const found = await findSuperblock(nodeFiles, directory);
    const identity = await identify({ ...nodeFiles, ...withCopies(nodeFiles, found) }, directory, cluster, member);
    if (!acceptsLoss) assertEndIsKnown(found);
    const after = await lastFloorIn(directory);
    if (after === null) throw await noDataError(directory);
    const restore = restoreAfter(after);
    await withRoom(directory, () => writeMarks(directory, identity, restore, acceptsLoss));
    return restore;
  } finally {
    await lock.release();
  }
};
