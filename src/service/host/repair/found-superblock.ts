import { basename, join } from "node:path";
import { LogCorruptError } from "../errors.ts";
import type { Files } from "../files/files.ts";
import type { SyncedEnd } from "../wal/log-options.ts";
import { pageCacheIdOf } from "./page-cache-id.ts";
import { fieldsIn, isDamagedFile, readOrNull } from "./small-files.ts";
import { readSuperblockFile } from "./superblock-file.ts";
import { isBefore, type SuperblockContent, type SuperblockRead, superblockNames } from "./superblock-format.ts";

/** The superblock as a start finds it: the newest intact parts of its two files. */
export interface FoundSuperblock {
  readonly synced: SyncedEnd | null;
  /** Both files are sealed, so `synced` covers every write that was acknowledged. */
  readonly isExact: boolean;
  readonly pageCacheId: string | null;
  readonly content: SuperblockContent | null;
  /** The paths of the intact files. */
  readonly whole: readonly string[];
  /** The paths of the damaged or missing files. Empty if the directory has never had a superblock. */
  readonly damaged: readonly string[];
}

const missing: SuperblockRead = { synced: null, content: null, isWhole: false, isSealed: false };

/**
 * Whether a superblock file was written in another data directory, so that its content says nothing about this
 * directory.
 */
const isForeign = (identity: Uint8Array | null, { content }: SuperblockRead): boolean => {
  const copy = content?.copies.get("replica.json");
  return (
    copy !== undefined &&
    !isDamagedFile(identity, copy) &&
    fieldsIn(identity)!["directory"] !== fieldsIn(copy)?.["directory"]
  );
};

/** Reads both files of the superblock. It changes nothing, so it needs no lock. */
export const findSuperblock = async (files: Files, directory: string): Promise<FoundSuperblock> => {
  const identity = await readOrNull(files, join(directory, "replica.json"));
  const pageCacheId = await pageCacheIdOf(directory);
  let synced = missing.synced;
  let content = missing.content;
  let isExact = true;
  const whole: string[] = [];
  const damaged: string[] = [];
  for (const path of superblockNames.map((name) => join(directory, name))) {
    const read = await readSuperblockFile(files, path, pageCacheId);
    const own = isForeign(identity, read) ? missing : read;
    if (isBefore(synced, own.synced)) synced = own.synced;
    if ((own.content?.generation ?? -1) > (content?.generation ?? -1)) content = own.content;
    isExact &&= own.isSealed;
    (own.isWhole ? whole : damaged).push(path);
  }
  const identities = [identity, content?.copies.get("replica.json") ?? null];
  const isExpected = identities.some((bytes) => fieldsIn(bytes)?.["hasSuperblock"] === true);
  return { synced, isExact, pageCacheId, content, whole, damaged: isExpected ? damaged : [] };
};

/**
 * Refuses a directory whose superblock has lost the position of the log's end. Without the superblock, nothing would
 * show that the log was truncated between two batches, or that it once had a later vote.
 *
 * @throws LogCorruptError if both files have lost that position.
 */
export const assertEndIsKnown = ({ synced, damaged }: FoundSuperblock): void => {
  if (synced === null && damaged.length > 0)
    throw new LogCorruptError(damaged[0]!, 0, "this file and its mirror are both lost, so the log may lack its end");
};

/** Returns a reader of small files that substitutes the superblock's copy for a damaged file. */
export const withCopies = (files: Files, superblock: FoundSuperblock | null): Pick<Files, "readSmall"> => ({
  async readSmall(path) {
    const copy = superblock?.content?.copies.get(basename(path));
    if (copy === undefined) return files.readSmall(path);
    const bytes = await readOrNull(files, path);
    return isDamagedFile(bytes, copy) ? copy : bytes;
  },
});

/** Like `withCopies`, for a caller that has not read the superblock. */
export const readingCopies = async (files: Files, directory: string): Promise<Pick<Files, "readSmall">> =>
  withCopies(files, await findSuperblock(files, directory).catch(() => null));
