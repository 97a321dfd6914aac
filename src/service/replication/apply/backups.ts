/*
 * A backup is a snapshot for an operator, whose chunks contain the content of the files. It reads a separate view of
 * the state, so it neither delays nor cancels the replica's own snapshots.
 */
import type { Principal } from "../access-control.ts";
import { pinOf } from "../files/file-table.ts";
import { plainBytes } from "../plain-bytes.ts";
import { thrownMessage } from "./call-machine.ts";
import { type Host, type HostIO, isDecided, type Settings } from "./host-options.ts";
import { pinnedTable, settingsOn } from "./hosted-files.ts";
import { checkedChunk } from "./saving-faults.ts";
import { nextChunk, type SnapshotChunk, takeSnapshot } from "./service-snapshot.ts";
import { sizeOfState } from "./state-report.ts";

/** One step reads about this much, and at least one chunk. */
const stepBytes = 524_288;
/** The cost of a chunk beside its bytes. It limits the number of small chunks in a step. */
const chunkBytes = 1_024;

export const endBackup = (s: Host, id: number): void => void s.backups?.delete(id);

/**
 * Turns an error into a refusal of the backup, because an operator's request must not crash a replica. An unreadable
 * file never gets here: the host has already ended the process.
 */
const guarded = (s: Host, io: HostIO, id: number, run: () => void): void => {
  try {
    run();
  } catch (error) {
    endBackup(s, id);
    io.up.backedUp!(id, { kind: "refused", why: "machine failed", detail: thrownMessage(error) });
  }
};

export const beginBackup = (s: Host, io: HostIO, settings: Settings, id: number, principal?: Principal): void =>
  guarded(s, io, id, () => {
    const { machine, slicing } = settings;
    const why = machine.access?.backupRefusal(s.data, principal) ?? null;
    if (why !== null) return io.up.backedUp!(id, { kind: "refused", why });
    s.backups ??= new Map();
    s.backups.set(id, { ...takeSnapshot(s, s.index, slicing), ...(s.table && { pin: pinOf(s.table) }) });
    io.up.backedUp!(id, {
      kind: "begun",
      index: s.index,
      machine: machine.name,
      version: s.transactions?.version ?? machine.version,
      size: sizeOfState(s, settings),
      ...(isDecided(s) && { hasChanges: true }),
    });
  });

export const continueBackup = (s: Host, io: HostIO, settings: Settings, id: number): void => {
  const backup = s.backups?.get(id);
  if (backup === undefined) return;
  const { machine, slicing } = settingsOn(io, settings, pinnedTable(s, backup.pin));
  guarded(s, io, id, () => {
    const chunks: SnapshotChunk[] = [];
    let isLast = false;
    for (let bytes = 0; bytes < stepBytes && !isLast;) {
      const next = checkedChunk(settings, nextChunk(backup, slicing, machine));
      chunks.push(next.chunk);
      isLast = next.isLast;
      bytes += chunkBytes + plainBytes(next.chunk);
    }
    if (isLast) endBackup(s, id);
    io.up.backedUp!(id, { kind: "chunks", chunks, isLast });
  });
};
