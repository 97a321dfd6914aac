import type { TopologyName } from "./settings.ts";

/** Whether two places in the list of nodes are neighbours. `low` is less than `high`. */
const areNeighbours = (name: TopologyName, count: number, low: number, high: number): boolean => {
  if (name === "total") return true;
  if (name === "line") return high === low + 1;
  if (name !== "grid") return low === Math.floor((high - 1) / Number(name.slice("tree".length) || 2));
  const width = Math.ceil(Math.sqrt(count));
  return high === low + width || (high === low + 1 && high % width !== 0);
};

/** The neighbours that the broadcast workload suggests to each node. */
export const topologyOf = (
  name: TopologyName,
  nodes: readonly string[],
): { readonly [node: string]: readonly string[] } =>
  Object.fromEntries(
    nodes.map((node, at) => [
      node,
      nodes.filter((_other, to) => to !== at && areNeighbours(name, nodes.length, Math.min(at, to), Math.max(at, to))),
    ]),
  );
