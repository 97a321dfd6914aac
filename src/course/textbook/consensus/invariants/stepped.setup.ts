import type { NodeId } from "../../../../model/index.ts";
import type { Inspection } from "../../../../tools/checkers/properties/property.ts";

/** For each node, a list with only that node. The lists are cached, because an inspection follows every step. */
const alone: (readonly NodeId[])[] = [];

/** The processes whose state may have changed since the last inspection. */
export const steppedOf = ({ node }: Inspection, nodes: readonly NodeId[]): readonly NodeId[] => {
  if (node === undefined) return nodes;
  alone[node] ??= [node];
  return alone[node];
};
