/*
 * A checkpoint is a snapshot whose chunks refer to files. Its last chunk waits until the files are durable. The log
 * then commits the state, the sessions, the index and the lengths of the files in one step, as it does for any
 * snapshot.
 */
import type { LocalFiles } from "../../../model/files/checked-file.ts";
import { type FileTable, liveHeads } from "../files/file-table.ts";
import type { Host, HostIO, Settings } from "./host-options.ts";
import { diskPollMs } from "./hosted-files.ts";
import { attemptSaving, checkedChunk, endSaving } from "./saving-faults.ts";
import { type Checkpoint, type NextChunk, nextChunk, type OutgoingSnapshot } from "./service-snapshot.ts";

export const beginCheckpoint = (table: FileTable): Checkpoint => ({ heads: liveHeads(table), last: null });

/** Makes the next chunk, and adds the files that it has written to the checkpoint. */
export const nextCheckpointChunk = (
  machine: Settings["machine"],
  table: FileTable,
  taking: OutgoingSnapshot<unknown>,
): NextChunk => {
  const before = new Map(table.heads);
  const next = nextChunk(taking, machine.checkpointing!, machine);
  for (const [file, head] of table.heads) if (head !== before.get(file)) taking.checkpoint!.heads.set(file, head);
  return next;
};

/** Makes the next chunk, and emits it unless it is the last. */
const addChunk = (s: Host, io: HostIO, settings: Settings, taking: OutgoingSnapshot<unknown>): void => {
  const { index, number } = taking;
  const checkpoint = taking.checkpoint!;
  const next = attemptSaving(s, io, settings, () =>
    checkedChunk(settings, nextCheckpointChunk(settings.machine, s.table!, taking)),
  );
  if (next === null) return;
  const { chunk, isLast } = next;
  if (isLast) checkpoint.last = { number, chunk, sync: io.disk.files.value!.sync() };
  else io.up.sliced(index, number, chunk, false);
};

/** Emits the next chunk of a checkpoint, now or as soon as the disk allows. */
export const sliceCheckpoint = (s: Host, io: HostIO, settings: Settings, taking: OutgoingSnapshot<unknown>): void => {
  const store = io.disk.files.value!;
  const table = s.table!;
  const checkpoint = taking.checkpoint!;
  if (checkpoint.last === null && !store.isBacklogged) {
    addChunk(s, io, settings, taking);
    if (checkpoint.last === null) return;
  }
  const { last, heads } = checkpoint;
  if (last === null || store.synced < last.sync) return io.timers.slice.set(diskPollMs);
  endSaving(s);
  const files: LocalFiles = { folder: table.folder, lastFile: table.lastFile, heads: [...heads.values()] };
  io.up.slicedWithFiles!(taking.index, last.number, last.chunk, files);
};
