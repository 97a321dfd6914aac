import { stat } from "node:fs/promises";
import { join } from "node:path";
import { fileName, storedLength } from "../../../model/files/checked-file.ts";
import type { DiskImage } from "../../../model/index.ts";
import { lossRecord } from "../../../model/runtime/disk-loss.ts";
import type { StoredSnapshot } from "../../consensus/raft/raft-state.ts";
import { filesOf } from "../../consensus/raft/snapshot-files.ts";
import { holderOfDirectory } from "../../host/directory/directory-lock.ts";
import { DirectoryLockedError, damageIn } from "../../host/errors.ts";
import { blockFormat } from "../../host/files/node-file-store.ts";
import { nodeFiles as files } from "../../host/files/node-files.ts";
import { type FoundSuperblock, findSuperblock } from "../../host/repair/found-superblock.ts";
import { missesBoots } from "../../host/repair/log-guard.ts";
import { lossAt } from "../../host/repair/log-loss.ts";
import { fieldsIn, isDamagedFile, readOrNull, smallFileNames } from "../../host/repair/small-files.ts";
import { verifyFile } from "../../host/repair/verify-parts.ts";
import { loadLog } from "../../host/wal/load-log.ts";
import { Segments } from "../../host/wal/segments.ts";
import { raftPath } from "./raft-path.ts";

export interface DirectoryVerdict {
  /** The bytes of the log and of the state machine's files whose checksums were verified. */
  verifiedBytes: number;
  /** The first damage in each file. */
  readonly damage: string[];
  /** What could not be verified, and why. */
  readonly unverified: string[];
}

const verifySmallFiles = async (directory: string, superblock: FoundSuperblock, verdict: DirectoryVerdict) => {
  for (const path of superblock.damaged) verdict.damage.push(`${path} is damaged or missing`);
  if (superblock.synced === null) verdict.unverified.push("the end of the log: no superblock records it");
  if (superblock.content === null) verdict.unverified.push("the JSON files: no superblock has their copies");
  for (const name of smallFileNames) {
    const path = join(directory, name);
    const copy = superblock.content?.copies.get(name);
    const bytes = await readOrNull(files, path);
    const isNeeded = bytes !== null || name === "replica.json";
    if (copy === undefined ? isNeeded && fieldsIn(bytes) === null : isDamagedFile(bytes, copy))
      verdict.damage.push(`${path} is damaged or missing`);
  }
};

/** Runs `work`. If it finds damage, adds the damage to the verdict and resolves with null. */
const noting = async <T>(verdict: DirectoryVerdict, path: string, work: () => Promise<T>): Promise<T | null> => {
  try {
    return await work();
  } catch (error) {
    const damage = damageIn(error, path);
    if (damage === null) throw error;
    verdict.damage.push(damage.finding!);
    return null;
  }
};

const verifyLog = async (
  folder: string,
  superblock: FoundSuperblock,
  verdict: DirectoryVerdict,
): Promise<DiskImage> => {
  const segments = new Segments(files, folder);
  const { tail, image } = await loadLog(segments);
  if (superblock.content !== null && missesBoots(superblock.content.records, image))
    verdict.unverified.push("the end of the log: the last start did not record it");
  const loss = lossAt(folder, tail, { ...superblock, hasStarted: true });
  if (loss?.kind === "certain") throw loss.error;
  if (loss !== null)
    verdict.unverified.push(
      `the last write, at byte ${tail!.end} of ${tail!.path}: it is unreadable, as a power loss may leave it`,
    );
  if (image.get(raftPath)?.records.get(lossRecord) === "certain")
    verdict.damage.push(`${folder} lacks entries: its repair has not finished`);
  for (const end of segments.ends.values()) verdict.verifiedBytes += end;
  return image;
};

const verifyFiles = async (folder: string, image: DiskImage, verdict: DirectoryVerdict): Promise<void> => {
  const saved = filesOf(image.get(raftPath)?.records.get("snapshot") as StoredSnapshot | undefined);
  const ends = new Map<string, number>();
  for (const { file, length, tailSum } of saved?.heads ?? []) {
    const name = fileName(saved!.folder, file);
    const end = storedLength(length, blockFormat.blockBytes);
    const path = join(folder, name);
    ends.set(name, end);
    await noting(verdict, path, async () => {
      for await (const bytes of verifyFile(files.readPart!, blockFormat, { name, path, end, tailSum }))
        verdict.verifiedBytes += bytes;
    });
  }
  let newerBytes = 0;
  for (const name of await files.list(folder))
    newerBytes += Math.max(0, (await stat(join(folder, name))).size - (ends.get(name) ?? 0));
  if (newerBytes > 0)
    verdict.unverified.push(
      `${newerBytes} bytes in ${folder} that no checkpoint includes: a start writes them again from the log`,
    );
};

const refuseIfInUse = async (directory: string): Promise<void> => {
  const holder = await holderOfDirectory(directory);
  if (holder !== undefined) throw new DirectoryLockedError(directory, holder);
};

/**
 * Reads everything that a stopped replica would rely on. It needs no write access, and so takes no lock, which would be
 * a file in the directory.
 *
 * @throws DirectoryLockedError, StorageFailedError.
 */
export const verifyDirectory = async (directory: string): Promise<DirectoryVerdict> => {
  await refuseIfInUse(directory);
  const verdict: DirectoryVerdict = { verifiedBytes: 0, damage: [], unverified: [] };
  const superblock = await findSuperblock(files, directory);
  await verifySmallFiles(directory, superblock, verdict);
  const log = join(directory, "log");
  const folder = join(directory, "files");
  const image = await noting(verdict, log, () => verifyLog(log, superblock, verdict));
  if (image === null) verdict.unverified.push(`the rest of the log, and ${folder}: the log says what it must hold`);
  else await verifyFiles(folder, image, verdict);
  // The writes of a replica that has started meanwhile could look like damage.
  await refuseIfInUse(directory);
  return verdict;
};
