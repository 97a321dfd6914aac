import type { NodeId } from "../../../model/index.ts";

/** The process with the highest rank (the highest id) that isn't suspected, or null if all are. */
export const highestRank = (nodes: readonly NodeId[], suspected: readonly boolean[]): NodeId | null =>
  nodes.findLast((node) => !suspected[node]) ?? null;
