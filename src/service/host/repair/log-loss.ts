/*
 * Distinguishes lost synced data from a torn write. A torn write lies beyond everything that the log or the superblock
 * records as synced. If only the process was killed, the superblock's position is exact, so nothing beyond it was
 * acknowledged. After a power loss the position may lag, so an unreadable last write may have been acknowledged. That
 * is a *possible* loss, which only the peers can rule out.
 */
import type { DiskLoss } from "../../../model/runtime/disk-loss.ts";
import { LogCorruptError } from "../errors.ts";
import { batchHeaderBytes } from "../wal/log-format.ts";
import type { LogTail, SyncedEnd } from "../wal/log-options.ts";
import { isBefore } from "./superblock-format.ts";

/** What the superblock says about the log. */
export interface LogEvidence {
  readonly synced: SyncedEnd | null;
  /** The page cache that received `synced` still exists. */
  readonly isExact: boolean;
  /** The node has started before, so it has a log. */
  readonly hasStarted: boolean;
}

export type LogLoss =
  | { readonly kind: Extract<DiskLoss, "possible"> }
  | { readonly kind: Extract<DiskLoss, "certain">; readonly error: LogCorruptError };

/**
 * Whether a log ends exactly as a kill leaves it. An intact batch beyond the position shows that the position is
 * outdated despite its seal: a process has written without updating the superblock, or the volume was detached without
 * a restart.
 */
const endsAsKilled = ({ sequence, end, fileBytes }: LogTail, { synced, isExact }: LogEvidence): boolean =>
  isExact && sequence === synced?.sequence && end === synced.end && fileBytes >= synced.fileBytes;

/**
 * Decides whether a log that ends at `tail` has lost synced writes. Returns null if it hasn't.
 *
 * @throws LogCorruptError if the whole log is missing.
 */
export const lossAt = (folder: string, tail: LogTail | null, evidence: LogEvidence): LogLoss | null => {
  const { synced, hasStarted } = evidence;
  if (tail === null) {
    if (hasStarted) throw new LogCorruptError(folder, 0, "the log is missing");
    return null;
  }
  const { path, sequence, end, torn, fileBytes } = tail;
  if (synced !== null && isBefore(tail, synced)) {
    const what =
      sequence < synced.sequence
        ? `the log ends here, but had reached segment ${synced.sequence}`
        : `the log is unreadable from here on, but had reached byte ${synced.end}`;
    return { kind: "certain", error: new LogCorruptError(path, end, what) };
  }
  // A segment is preallocated beyond its last batch. So if the file has shrunk to end with a batch, later batches may
  // have been cut off.
  const isCut = sequence === synced?.sequence && fileBytes < Math.min(synced.fileBytes, end + batchHeaderBytes);
  return (torn > 0 && !endsAsKilled(tail, evidence)) || isCut ? { kind: "possible" } : null;
};
