/*
 * An immutable map, as a weight-balanced tree of plain data. A change copies one path, and shares the rest.
 *
 * Source: Adams 1993, Efficient sets: a balancing act.
 */

type Key = string | number;

/** Nodes are tuples, because snapshots would repeat the names of fields for each row. Null is the empty map. */
export type SortedMap<K extends Key, V> = Node<K, V> | null;

type Node<K extends Key, V> = readonly [key: K, value: V, left: SortedMap<K, V>, right: SortedMap<K, V>, size: number];

export const sizeOf = (map: SortedMap<Key, unknown>): number => map?.[4] ?? 0;

const weightOf = (map: SortedMap<Key, unknown>): number => sizeOf(map) + 1;

const nodeOf = <K extends Key, V>([key, value]: Node<K, V>, left: SortedMap<K, V>, right: SortedMap<K, V>) =>
  [key, value, left, right, sizeOf(left) + sizeOf(right) + 1] as const;

/**
 * Builds a node from the entry of `top` and two subtrees, of which one has just gained or lost an entry. Rotates if one
 * subtree weighs more than three times the other.
 */
const balanced = <K extends Key, V>(top: Node<K, V>, left: SortedMap<K, V>, right: SortedMap<K, V>): Node<K, V> => {
  if (right !== null && weightOf(right) > 3 * weightOf(left)) {
    const [, , inner, outer] = right;
    if (inner === null || weightOf(inner) < 2 * weightOf(outer)) return nodeOf(right, nodeOf(top, left, inner), outer);
    return nodeOf(inner, nodeOf(top, left, inner[2]), nodeOf(right, inner[3], outer));
  }
  if (left !== null && weightOf(left) > 3 * weightOf(right)) {
    const [, , outer, inner] = left;
    if (inner === null || weightOf(inner) < 2 * weightOf(outer)) return nodeOf(left, outer, nodeOf(top, inner, right));
    return nodeOf(inner, nodeOf(left, outer, inner[2]), nodeOf(top, inner[3], right));
  }
  return nodeOf(top, left, right);
};

export const valueAt = <K extends Key, V>(map: SortedMap<K, V>, key: K): V | undefined => {
  let node = map;
  while (node !== null && node[0] !== key) node = key < node[0] ? node[2] : node[3];
  return node?.[1];
};

const firstNode = <K extends Key, V>(node: Node<K, V>): Node<K, V> => (node[2] === null ? node : firstNode(node[2]));

export const firstKey = <K extends Key>(map: SortedMap<K, unknown>): K | undefined =>
  map === null ? undefined : firstNode(map)[0];

/** Sets a value, or with null removes the key. */
export const withValue = <K extends Key, V>(map: SortedMap<K, V>, key: K, value: V | null): SortedMap<K, V> => {
  if (map === null) return value === null ? null : [key, value, null, null, 1];
  const [own, , left, right, size] = map;
  if (key < own) return balanced(map, withValue(left, key, value), right);
  if (key > own) return balanced(map, left, withValue(right, key, value));
  if (value !== null) return [key, value, left, right, size];
  if (right === null) return left;
  const next = firstNode(right);
  return balanced(next, left, withValue<K, V>(right, next[0], null));
};

/** In ascending order of their keys. */
export const entriesOf = <K extends Key, V>(map: SortedMap<K, V>): readonly (readonly [K, V])[] => {
  const entries: (readonly [K, V])[] = [];
  const visit = (node: SortedMap<K, V>): void => {
    if (node === null) return;
    visit(node[2]);
    entries.push([node[0], node[1]]);
    visit(node[3]);
  };
  visit(map);
  return entries;
};
