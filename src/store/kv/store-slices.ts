import { packedTexts, type TextEntries, textEntryWidth, textLengthAt, withoutWaste } from "../backend/leaf-values.ts";
import { keyBytes } from "../backend/sums.ts";
import { isThin, leafEnds, type StoreLeaf, treeAppend, treeLeaves, treeWrite } from "../backend/tree.ts";
import { withQueued } from "../leases/queue-index.ts";
import type { Bytes } from "./bytes.ts";
import type { KeyValueState } from "./key-value-state.ts";

/** A snapshot chunk of a store: consecutive leaves of its tree. */
export interface StoreChunk {
  readonly revision: number;
  readonly leaves: readonly StoreLeaf[];
}

const sliceBytesMax = 65_536;

/** The chunk of leaves that starts at a cursor, and the cursor of the next chunk. */
export const sliceOf = (
  { root, revision }: KeyValueState,
  cursor: Bytes | null,
): { chunk: StoreChunk; next: Bytes | null } => {
  const leaves: StoreLeaf[] = [];
  let bytes = 0;
  let next: Bytes | null = null;
  treeLeaves(root, cursor ?? "", (leaf) => {
    if (bytes >= sliceBytesMax) {
      next = leaf.keys[0]!;
      return false;
    }
    leaves.push({ keys: leaf.keys, values: withoutWaste(leaf.values) });
    bytes += leaf.bytes - leaf.size * keyBytes;
    return true;
  });
  return { chunk: { revision, leaves }, next };
};

/** Appends a chunk, whose keys follow all keys of the store. */
export const addSlice = (state: KeyValueState, { revision, leaves }: StoreChunk): KeyValueState => {
  for (const leaf of leaves) state.root = treeAppend(state.root, leaf, state.edition);
  if (leaves.length > 0) state.queues = withQueued(state.queues, state.root, leaves[0]!.keys[0]!, null);
  state.revision = revision;
  return state;
};

/** A snapshot chunk of version 1: keys in ascending order, with values as byte strings. */
export interface TextChunk {
  readonly revision: number;
  readonly entries: TextEntries;
}

/** Inserts the keys one by one, so that a small chunk fills up the last leaf instead of adding a nearly empty one. */
const writeTexts = (state: KeyValueState, entries: TextEntries): void => {
  for (let at = 0; at < entries.length; at += textEntryWidth) {
    const [key, value] = entries.slice(at, at + 2) as [Bytes, Bytes];
    const [createRevision, modRevision, version] = entries.slice(at + 2, at + textEntryWidth) as [
      number,
      number,
      number,
    ];
    state.root = treeWrite(state.root, { key, value, createRevision, modRevision, version }, state.edition);
  }
};

/** Appends a chunk of version 1. It builds whole leaves, which is six times as fast as inserting each key. */
export const addTextSlice = (state: KeyValueState, { revision, entries }: TextChunk): KeyValueState => {
  const lengths: number[] = [];
  for (let index = 0; index * textEntryWidth < entries.length; index++) lengths.push(textLengthAt(entries, index));
  const ends = leafEnds(lengths);
  let from = 0;
  if (isThin(lengths.length, ends.length)) writeTexts(state, entries);
  else
    for (const end of ends) {
      const keys: Bytes[] = [];
      for (let index = from; index < end; index++) keys.push(entries[index * textEntryWidth] as Bytes);
      state.root = treeAppend(state.root, { keys, values: packedTexts(entries, from, end) }, state.edition);
      from = end;
    }
  if (entries.length > 0) state.queues = withQueued(state.queues, state.root, entries[0] as Bytes, null);
  state.revision = revision;
  return state;
};
