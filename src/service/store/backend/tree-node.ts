import type { Bytes } from "../kv/bytes.ts";
import { type Cell, readCell } from "./cell.ts";
import { keyAt, type Leaf, slotBytes } from "./leaf.ts";
import { addEntry, addSums, keyHash, type Sums } from "./sums.ts";

/** Bounds of the revisions of some cells. After a change they may be wider than necessary. */
interface Bounds {
  createdMin: number;
  createdMax: number;
  modifiedMin: number;
  modifiedMax: number;
}

/**
 * A node of a copy-on-write B+tree from keys to cells. A write changes a node in place only if the node belongs to the
 * edition being written. So a root is a stable view once a new edition has begun, and a write that follows many others
 * copies nothing. Each node has sums and bounds of everything below it, so counting and hashing take logarithmic time.
 */
export interface TreeNode extends Readonly<Sums>, Readonly<Bounds> {
  /** In an inner node, `keys[i]` separates `children[i]` from the child before it. `keys[0]` means nothing. */
  readonly keys: readonly string[];
  /** The keys and cells of a leaf. Empty in an inner node. */
  readonly packed: Uint8Array;
  /** Null in a leaf. */
  readonly children: readonly TreeNode[] | null;
  /** The number of keys in this subtree. */
  readonly size: number;
  /** The edition that may change this node in place. 0 if none may. */
  readonly edition: number;
}

/** A node of the edition that is being written. */
export interface OwnNode extends Sums, Bounds {
  keys: string[];
  packed: Uint8Array;
  children: TreeNode[] | null;
  size: number;
  edition: number;
}

const nothing = new Uint8Array(0);
const noKeys: string[] = [];

/** All nodes have their fields in this order, so that the engine sees one shape. */
const blank = (edition: number): OwnNode => ({
  keys: noKeys,
  packed: nothing,
  children: null,
  size: 0,
  bytes: 0,
  hashHigh: 0,
  hashLow: 0,
  createdMin: Number.MAX_SAFE_INTEGER,
  createdMax: 0,
  modifiedMin: Number.MAX_SAFE_INTEGER,
  modifiedMax: 0,
  edition,
});

/** A tree without keys. It is part of an initial state, so it has no constant, which a replica would have to copy. */
export const emptyTree = (): TreeNode => Object.assign(blank(0), { keys: [], packed: new Uint8Array(0) });

export const widen = (own: OwnNode, { createRevision, modRevision }: Cell): void => {
  if (createRevision < own.createdMin) own.createdMin = createRevision;
  if (createRevision > own.createdMax) own.createdMax = createRevision;
  if (modRevision < own.modifiedMin) own.modifiedMin = modRevision;
  if (modRevision > own.modifiedMax) own.modifiedMax = modRevision;
};

/** The size, the sums and the bounds of a node. */
export type Totals = Readonly<Sums & Bounds & { size: number }>;

export const addTotals = (own: OwnNode, added: Totals): OwnNode => {
  own.size += added.size;
  addSums(own, added, 1);
  own.createdMin = Math.min(own.createdMin, added.createdMin);
  own.createdMax = Math.max(own.createdMax, added.createdMax);
  own.modifiedMin = Math.min(own.modifiedMin, added.modifiedMin);
  own.modifiedMax = Math.max(own.modifiedMax, added.modifiedMax);
  return own;
};

/** A leaf whose totals are known. */
export const leafWith = (packed: Uint8Array, totals: Totals, edition: number): OwnNode => {
  const own = addTotals(blank(edition), totals);
  own.packed = packed;
  return own;
};

export const cellAt = ({ packed }: Leaf, index: number): Cell => readCell(packed, index * slotBytes);

/** A leaf whose totals are computed from its keys. */
export const leafOf = (leaf: Leaf, edition: number): OwnNode => {
  const own = blank(edition);
  own.packed = leaf.packed;
  own.size = leaf.size;
  for (let index = 0; index < leaf.size; index++) {
    const key = keyAt(leaf, index);
    const cell = cellAt(leaf, index);
    addEntry(own, keyHash(key), key.length, cell, 1);
    widen(own, cell);
  }
  return own;
};

export const innerOf = (keys: string[], children: TreeNode[], edition: number): OwnNode => {
  const own = children.reduce(addTotals, blank(edition));
  own.keys = keys;
  own.children = children;
  return own;
};

/** Returns a node that this edition may change: the node itself if this edition made it, and otherwise a copy. */
export const ownedBy = (node: TreeNode, edition: number): OwnNode => {
  if (node.edition === edition) return node as OwnNode;
  const own = addTotals(blank(edition), node);
  if (node.children === null) own.packed = node.packed.slice();
  else {
    own.keys = node.keys.slice();
    own.children = node.children.slice();
  }
  return own;
};

/** How many of the ascending keys are below `key`. */
export const countBelow = (keys: readonly string[], key: string): number => {
  let low = 0;
  let high = keys.length;
  while (low < high) {
    const middle = (low + high) >>> 1;
    if (keys[middle]! < key) low = middle + 1;
    else high = middle;
  }
  return low;
};

/** The child of an inner node under which `key` belongs. */
export const childFor = ({ keys }: TreeNode, key: Bytes): number => {
  let low = 1;
  let high = keys.length;
  while (low < high) {
    const middle = (low + high) >>> 1;
    if (keys[middle]! <= key) low = middle + 1;
    else high = middle;
  }
  return low - 1;
};
