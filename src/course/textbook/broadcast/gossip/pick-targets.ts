import type { NodeId } from "../../../../model/index.ts";

/** Picks `count` distinct random processes other than this one (Floyd's sampling: one draw each). */
export const pickTargets = (
  nodes: readonly NodeId[],
  self: NodeId,
  count: number,
  random: (name: string, below: number) => number,
): readonly NodeId[] => {
  const others = nodes.length - 1;
  const picked: number[] = [];
  for (let last = Math.max(0, others - count); last < others; last++) {
    const drawn = random("target", last + 1);
    picked.push(picked.includes(drawn) ? last : drawn);
  }
  // Skip this process: `nodes` is sorted, so each position from this process's own onwards moves up by one.
  return picked.map((place) => (nodes[place]! < self ? nodes[place]! : nodes[place + 1]!));
};
