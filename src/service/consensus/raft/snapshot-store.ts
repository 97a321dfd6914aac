import type { LocalFiles } from "../../../model/files/checked-file.ts";
import { hashPlain, hashWord } from "../../../model/index.ts";
import { forgetBefore, termAt } from "./log.ts";
import { firstForFollowers } from "./log-retention.ts";
import type { Settings } from "./raft-options.ts";
import type { RaftIO, RaftState, StoredSnapshot } from "./raft-state.ts";
import { sayRepair } from "./repair-status.ts";
import type { LogIndex } from "./replicated-log.ts";
import { abandonReceivedFiles, collectFiles, filesOf, namesOf } from "./snapshot-files.ts";

/**
 * The checksum of a chunk. The checksum of the write-ahead log is not enough: it covers only the file's content, so it
 * misses changes before the write or after the read. Other kinds of storage have no checksum at all.
 */
export const checksumOf = (chunk: unknown): number => hashPlain(0, chunk) >>> 0;

/** The checksum of a snapshot, computed from those of its chunks in order. */
export const chained = (checksum: number, next: number): number => hashWord(checksum, next) >>> 0;

/** Chunks are measured only after `keepSpace`, since only a server that watches its disk space needs their size. */
export const bytesOfChunk = ({ keptBytes }: RaftState, { bytesOf }: Settings, chunk: unknown): number =>
  keptBytes === undefined ? 0 : bytesOf(chunk);

/** Position after the last chunk of a complete snapshot. */
const endOf = ({ from, head }: StoredSnapshot): number => from + head.chunks;

/** Deletes the chunks of an incomplete snapshot. */
const dropUnfinished = (io: RaftIO): void => {
  const { chunks, snapshot } = io.disk;
  const end = snapshot.value === null ? chunks.first : endOf(snapshot.value);
  if (end < chunks.end) chunks.cutFrom(end);
};

/**
 * After a crash, an unfinished snapshot of the user is deleted. One received from a leader continues where it stopped.
 */
export const cleanSnapshots = (io: RaftIO): void => {
  if (io.disk.incoming.value === null) dropUnfinished(io);
};

/** Makes room for another snapshot after the complete one: only one can be in progress, saved or received. */
export const abandonUnfinished = (s: RaftState, io: RaftIO): void => {
  s.saving = null;
  s.received = null;
  delete s.pieces;
  abandonReceivedFiles(s, io);
  if (io.disk.incoming.value !== null) io.disk.incoming.set(null);
  dropUnfinished(io);
};

/** The user gives up the snapshot that it is saving. */
export const dropSnapshot = (s: RaftState, io: RaftIO): void => {
  if (s.saving !== null) abandonUnfinished(s, io);
};

/** Deletes chunks and files of older snapshots, except those still being sent to a follower. */
export const forgetOldChunks = (s: RaftState, io: RaftIO): void => {
  const { snapshot, chunks } = io.disk;
  if (snapshot.value === null) return;
  let { from } = snapshot.value;
  for (const progress of s.leading?.progress ?? []) {
    const transfer = progress?.transfer;
    if (transfer !== null && transfer !== undefined) from = Math.min(from, transfer.snapshot.from);
  }
  if (from > chunks.first) chunks.cutBefore(from);
  collectFiles(s, io);
};

/** The configuration that applied at an index. */
const configurationAt = (s: RaftState, index: LogIndex) => {
  let at = s.configurations.length - 1;
  while (at > 0 && s.configurations[at]!.index > index) at--;
  return s.configurations[at]!.configuration;
};

/** A snapshot is complete, and replaces the log up to its index. */
export const takeSnapshot = (s: RaftState, io: RaftIO, stored: StoredSnapshot): void => {
  const { lastIncludedIndex, lastIncludedTerm, configuration } = stored.head;
  io.disk.snapshot.set(stored);
  s.lastIncludedIndex = lastIncludedIndex;
  s.lastIncludedTerm = lastIncludedTerm;
  const later = s.configurations.filter(({ index }) => index > lastIncludedIndex);
  s.configurations = [{ index: lastIncludedIndex, configuration }, ...later];
  if (s.damage === undefined || namesOf(filesOf(stored)).includes(s.damage.file)) return;
  delete s.damage;
  sayRepair(s, io);
};

/** However small the state or full the disk, this share of `bytesKept` stays for followers that lag slightly. */
const keptShareMin = 1 / 32;

/**
 * The bytes of log to keep behind a snapshot. After `keepSpace`, that is no more than the size of the snapshot's files,
 * since beyond it the files are cheaper to send than the log.
 */
const bytesKeptOf = (s: RaftState, io: RaftIO, { bytesKept }: Settings): number => {
  if (s.keptBytes === undefined) return bytesKept;
  const filesBytes = io.disk.snapshot.value?.head.files?.heads.reduce((sum, { length }) => sum + length, 0);
  return Math.max(keptShareMin * bytesKept, s.noSpace === null ? Math.min(bytesKept, filesBytes ?? bytesKept) : 0);
};

/** The first index such that the entries from there to `index` stay within the limits for kept entries and bytes. */
const firstKept = (s: RaftState, io: RaftIO, settings: Settings, index: LogIndex): LogIndex => {
  const { entriesKept, bytesOf } = settings;
  const bytesKept = bytesKeptOf(s, io, settings);
  const { entries } = io.disk;
  const lowest = Math.max(index + 1 - entriesKept, entries.first);
  let first = index + 1;
  for (let bytes = 0; first > lowest; first--) {
    const entry = entries.at(first - 1);
    bytes += entry.kind === "command" ? bytesOf(entry.command) : 1;
    if (bytes > bytesKept) break;
  }
  return first;
};

/**
 * Discards the log behind a snapshot, except for entries needed by followers that lag slightly or are receiving an
 * older snapshot. Without those entries, such a follower would then need the next snapshot, and so on forever.
 */
const forgetEntries = (s: RaftState, io: RaftIO, settings: Settings, index: LogIndex): void => {
  const { entriesKeptInTransfer } = settings;
  const { entries } = io.disk;
  // Keep no entries if one is damaged: reading it for a follower would end this process.
  if (io.disk.files.value?.space?.needsSnapshot === true) return forgetBefore(s, io, index + 1);
  let first = firstKept(s, io, settings, index);
  for (const progress of s.leading?.progress ?? []) {
    const needed = progress?.transfer?.snapshot.head.lastIncludedIndex;
    const isStalled = (progress?.transfer?.stalled?.checks ?? 0) > 1;
    if (needed !== undefined && !(isStalled && s.noSpace !== null))
      first = Math.min(first, Math.max(needed + 1, index + 1 - entriesKeptInTransfer));
  }
  const files = io.disk.snapshot.value?.head.files;
  const forFollowers = files === undefined ? first : firstForFollowers(s, io, files, index, first);
  // On a full disk, keep no extra log for a lagging follower. It would use up the reserve, which the other followers
  // depend on.
  if (s.noSpace === null || s.keptBytes === undefined) first = forFollowers;
  if (first > entries.first) forgetBefore(s, io, first);
};

/** The user saves a chunk of a snapshot of its state. With the last one, the log before it may be discarded. */
export const saveSnapshot = (
  s: RaftState,
  io: RaftIO,
  settings: Settings,
  index: LogIndex,
  number: number,
  { chunk, isLast, files }: { readonly chunk: unknown; readonly isLast: boolean; readonly files?: LocalFiles },
): void => {
  const lastIncludedTerm = termAt(s, io, index);
  // Allow a second snapshot at the same index. The user may have stopped using some files since the first one, and only
  // a new snapshot frees them.
  const isAgain = index === s.lastIncludedIndex && s.keptBytes !== undefined && s.handover === null;
  const isPossible = (index > s.lastIncludedIndex || isAgain) && index <= s.lastApplied && lastIncludedTerm !== null;
  if (!isPossible) return io.note("cannot save a snapshot that is not newer, or whose index is unknown", index);
  const { incoming, chunks } = io.disk;
  if (incoming.value !== null && incoming.value.head.lastIncludedIndex >= index)
    return io.note("a newer snapshot is being saved", incoming.value.head.lastIncludedIndex);
  if (number === 0) {
    abandonUnfinished(s, io);
    s.saving = { index, from: chunks.end, count: 0, bytes: 0, checksum: 0 };
  }
  const { saving } = s;
  if (saving === null || saving.index !== index || saving.count !== number)
    return io.note("not the next chunk of the snapshot being saved", number);
  const checksum = checksumOf(chunk);
  chunks.append({ chunk, checksum });
  saving.count++;
  saving.bytes += bytesOfChunk(s, settings, chunk);
  saving.checksum = chained(saving.checksum, checksum);
  if (!isLast) return;
  s.saving = null;
  const configuration = configurationAt(s, index);
  const head = {
    lastIncludedIndex: index,
    lastIncludedTerm,
    configuration,
    chunks: number + 1,
    ...(saving.bytes > 0 && { bytes: saving.bytes }),
    checksum: saving.checksum,
    ...(files && { files: { lastFile: files.lastFile, heads: files.heads } }),
  };
  takeSnapshot(s, io, { head, from: saving.from, ...(files && { folder: files.folder }) });
  forgetOldChunks(s, io);
  forgetEntries(s, io, settings, index);
  io.whenDurable.saved(index);
};
