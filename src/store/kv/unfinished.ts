/*
 * A command that deletes many keys only decides its answer and its writes. Those are then done in parts, between which
 * the replica sends its heartbeats. Later commands and queries wait, so they see all of the writes or none.
 */
import { isExhausted, type Meter } from "../../replication/apply/work.ts";
import type { Cell } from "../backend/cell.ts";
import type { Disk } from "../backend/stream.ts";
import { keyBytes } from "../backend/sums.ts";
import { treeDeleteRange } from "../backend/tree.ts";
import type { TreeNode } from "../backend/tree-node.ts";
import { treeVisit } from "../backend/tree-reads.ts";
import { clearHistory, type History, overflows } from "../history/history.ts";
import { keysOf, leasedKeys, noLeases } from "../leases/leases.ts";
import type { Bytes } from "./bytes.ts";
import type { KeyValueState, Write } from "./key-value-state.ts";
import type { Span } from "./span.ts";
import { bury, endRevision, put, remove } from "./writes.ts";

/** A batch of long keys ends early. */
const batchBytesMax = 1_048_576;

/** Leaves writes for `proceed`, in their order. They follow those that were left before. */
export const leave = (state: KeyValueState, writes: readonly Write[]): void => {
  state.unfinished = [...writes.toReversed(), ...state.unfinished];
};

/** The tree without the keys of a span, and whether their deletion clears this history. It may change `root`. */
export const withoutSpan = (
  root: TreeNode,
  span: Span,
  edition: number,
  history: History | null,
): { readonly rest: TreeNode; readonly clears: boolean } => {
  const { size, bytes } = root;
  const rest = treeDeleteRange(root, span, edition);
  return { rest, clears: overflows(history, size - rest.size, bytes - rest.bytes - (size - rest.size) * keyBytes) };
};

/** Returns whether the span may have more keys. */
const deleteBatch = (state: KeyValueState, disk: Disk, span: Span, isRecorded: boolean, meter: Meter): boolean => {
  const batch: (readonly [Bytes, Cell])[] = [];
  let bytes = 0;
  const isWhole = treeVisit(state.root, span, (key, cell) => {
    bytes += key.length;
    return batch.push([key, cell]) < disk.batchKeys && bytes < batchBytesMax;
  });
  if (batch.length === 0) return false;
  for (const [key, cell] of batch) bury(state, disk, key, cell, isRecorded);
  state.root = treeDeleteRange(state.root, { from: span.from, end: `${batch.at(-1)![0]}\0` }, state.edition);
  meter.spent += batch.length * disk.writeWork + bytes;
  return !isWhole;
};

const deleteEach = (
  state: KeyValueState,
  disk: Disk,
  keys: readonly Bytes[],
  isRecorded: boolean,
  meter: Meter,
): boolean => {
  for (const key of keys) {
    remove(state, disk, key, isRecorded);
    meter.spent += 2 * (disk.writeWork + key.length);
    if (isExhausted(meter)) break;
  }
  return keys.length > 0;
};

const restart = (state: KeyValueState, revision: number): void => {
  state.revision = revision;
  state.coordination = { ...state.coordination!, leases: noLeases(), enabledAt: revision };
  clearHistory(state.history!, revision + 1);
};

/** Does a part of a write. Returns what is left of it. */
const advance = (state: KeyValueState, disk: Disk, write: Write, meter: Meter): Write | null => {
  switch (write.kind) {
    case "put":
      put(state, disk, write.key, write.value, write.lease);
      meter.spent += disk.writeWork + write.key.length;
      return null;
    case "delete range": {
      const isRecorded = !withoutSpan(state.root, write.span, state.edition + 1, state.history).clears;
      if (!isRecorded) clearHistory(state.history!, state.revision + 2);
      return { kind: "delete keys", span: write.span, isRecorded };
    }
    case "delete keys":
      return deleteBatch(state, disk, write.span, write.isRecorded, meter) ? write : null;
    case "delete leased": {
      const keys = keysOf(state.coordination!.leases, write.lease, disk.batchKeys);
      return deleteEach(state, disk, keys, true, meter) ? write : null;
    }
    case "end revision":
      endRevision(state);
      return null;
    case "restart":
      if (deleteEach(state, disk, leasedKeys(state.coordination!.leases, disk.batchKeys), false, meter)) return write;
      restart(state, write.revision);
      return null;
  }
};

/** Does unfinished writes until the meter is exhausted. Returns whether some are left. */
export const proceed = (state: KeyValueState, disk: Disk, meter: Meter): boolean => {
  const { unfinished } = state;
  while (unfinished.length > 0 && !isExhausted(meter)) {
    const rest = advance(state, disk, unfinished.pop()!, meter);
    if (rest !== null) unfinished.push(rest);
  }
  return unfinished.length > 0;
};
