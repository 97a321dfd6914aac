// The keys and values in a portable snapshot.
import { assert } from "../../../model/index.ts";
import { type Cell, cellOf, noLinks } from "../backend/cell.ts";
import type { Disk } from "../backend/stream.ts";
import { treeWrite } from "../backend/tree.ts";
import type { TreeNode } from "../backend/tree-node.ts";
import { treeVisit } from "../backend/tree-reads.ts";
import { retainValue, storeValue, type ValueSource, valueBytes } from "../backend/value-files.ts";
import { type Bytes, isBytes } from "../kv/bytes.ts";
import type { KeyValueState } from "../kv/key-value-state.ts";
import { addKey } from "../kv/writes.ts";

/** The values of some keys in a snapshot. */
export interface LeafValues {
  /** Six numbers for each key: the offset and length of its value, both revisions, the version, the value's hash. */
  readonly slots: readonly number[];
  /** The bytes of the values. Offsets refer to `base` followed by `fresh`. */
  readonly base: Uint8Array;
  readonly fresh: Uint8Array;
  /** How much of `fresh` is written. */
  readonly used: number;
}

const slotWidth = 6;

export interface StoreLeaf {
  readonly keys: readonly Bytes[];
  readonly values: LeafValues;
}

/** A chunk of version 2: consecutive keys. */
export interface StoreChunk {
  readonly revision: number;
  readonly leaves: readonly StoreLeaf[];
}

/** The format limits a leaf to this many bytes. */
const leafBytesMax = 16_384;
const chunkKeysMax = 2_048;

type Row = readonly [key: Bytes, cell: Cell];

const leafOf = (source: ValueSource, rows: readonly Row[]): StoreLeaf => {
  const base = new Uint8Array(rows.reduce((sum, [, { length }]) => sum + length, 0));
  const slots: number[] = [];
  let used = 0;
  for (const [, cell] of rows) {
    if (cell.length > 0) base.set(valueBytes(source, cell), used);
    slots.push(used, cell.length, cell.createRevision, cell.modRevision, cell.version, cell.hash);
    used += cell.length;
  }
  return { keys: rows.map(([key]) => key), values: { slots, base, fresh: new Uint8Array(0), used: 0 } };
};

/** The leaves of one chunk, from a key of a tree on, and the key at which the next chunk begins. */
export const leavesOf = (
  source: ValueSource,
  tree: TreeNode,
  from: Bytes,
): { readonly leaves: readonly StoreLeaf[]; readonly next: Bytes | null } => {
  const { portableLeafKeys, portableChunkBytes } = source.disk;
  const groups: Row[][] = [];
  let bytes = 0;
  let leafBytes = 0;
  let next: Bytes | null = null;
  treeVisit(tree, { from, end: null }, (key, cell) => {
    if ((groups.at(-1)?.length ?? portableLeafKeys) === portableLeafKeys || leafBytes + cell.length > leafBytesMax) {
      if (bytes >= portableChunkBytes || groups.length * portableLeafKeys >= chunkKeysMax) {
        next = key;
        return false;
      }
      groups.push([]);
      leafBytes = 0;
    }
    leafBytes += cell.length;
    bytes += key.length + cell.length;
    groups.at(-1)!.push([key, cell]);
    return true;
  });
  return { leaves: groups.map((rows) => leafOf(source, rows)), next };
};

/** A key with its value and revisions, as a snapshot has it. */
export interface SavedEntry {
  readonly key: Bytes;
  readonly value: Bytes | Uint8Array;
  readonly createRevision: number;
  readonly modRevision: number;
  readonly version: number;
}

export const entriesOf = ({ keys, values: { slots, base, fresh } }: StoreLeaf): SavedEntry[] =>
  keys.map((key, index) => {
    const field = (number: number): number => slots[index * slotWidth + number]!;
    const [bytes, from] = field(0) < base.length ? [base, field(0)] : [fresh, field(0) - base.length];
    const value = bytes.subarray(from, from + field(1));
    return { key, value, createRevision: field(2), modRevision: field(3), version: field(4) };
  });

/** Adds a key to a store that is being restored. */
export const addEntry = (state: KeyValueState, disk: Disk, entry: SavedEntry): void => {
  const { key, createRevision, modRevision, version } = entry;
  const value = storeValue(state.values, disk, entry.value, state.revision);
  retainValue(state.values, value);
  const cell = cellOf(value, createRevision, modRevision, version, noLinks);
  state.root = treeWrite(state.root, key, () => cell, state);
  addKey(state, key, createRevision);
};

/** A chunk of version 1. Each key has five items: the key, its value as text, both revisions, the version. */
export interface TextChunk {
  readonly revision: number;
  readonly entries: readonly (Bytes | number)[];
}

export const entriesOfTexts = ({ entries }: TextChunk): SavedEntry[] =>
  Array.from({ length: entries.length / 5 }, (_, index) => {
    type Items = [Bytes, Bytes, number, number, number];
    const [key, value, createRevision, modRevision, version] = entries.slice(5 * index, 5 * index + 5) as Items;
    assert(isBytes(value), "a value is bytes");
    return { key, value, createRevision, modRevision, version };
  });
