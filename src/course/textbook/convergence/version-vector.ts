import type { NodeId } from "../../../model/index.ts";

/** By replica, the number of its updates that are included. Missing entries are 0. */
export type VersionVector = readonly number[];

/** Whether `a` includes every update of `b`. */
export const dominates = (a: VersionVector, b: VersionVector): boolean =>
  b.every((count, node) => (a[node] ?? 0) >= count);

/** The updates of both. */
export const joinVectors = (a: VersionVector, b: VersionVector): VersionVector =>
  (a.length < b.length ? b : a).map((_, node) => Math.max(a[node] ?? 0, b[node] ?? 0));

/** The first `count` updates of one replica. */
export const vectorOf = (node: NodeId, count: number): VersionVector => [...new Array<number>(node).fill(0), count];

/** The number of included updates. */
export const sizeOf = (vector: VersionVector): number => vector.reduce((sum, count) => sum + count, 0);
