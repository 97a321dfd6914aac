import type { Bytes } from "../kv/bytes.ts";
import { modRevisionAt } from "./leaf-values.ts";
import { type TreeNode, treeFind, treeVisit, treeWrite } from "./tree.ts";

/* A table is a tree that maps keys to positive numbers. */

/** The length of a number in a key. */
export const digits = 14;

/** A number as a key that sorts like the number. */
export const sortable = (number: number): Bytes => number.toString(16).padStart(digits, "0");

/** The number with which a key begins. */
export const numberIn = (key: Bytes): number => Number.parseInt(key.slice(0, digits), 16);

const noValue = new Uint8Array(0);

/** The number takes the place of the revision. Edition 0 modifies nothing in place. */
export const withRow = (table: TreeNode, key: Bytes, number: number): TreeNode =>
  treeWrite(table, { key, value: noValue, modRevision: number, createRevision: 0, version: 0 }, 0);

/** The number of a key; 0 if it has none. */
export const rowOf = (table: TreeNode, key: Bytes): number => {
  const found = treeFind(table, key);
  return found === null ? 0 : modRevisionAt(found.values, found.at);
};

/** The first keys of a range. */
export const keysIn = (table: TreeNode, from: Bytes, end: Bytes | null, limit: number = table.size): Bytes[] => {
  const keys: Bytes[] = [];
  treeVisit(table, from, end, (key) => keys.push(key) < limit);
  return keys;
};
