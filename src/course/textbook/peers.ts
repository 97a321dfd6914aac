import type { NodeId, Site } from "../../model/index.ts";

/** The other processes of the group. */
export const peersOf = ({ nodes, self }: Site): readonly NodeId[] => nodes.filter((node) => node !== self);

/** The process after `node` in a ring. */
export const successorIn = (ring: readonly NodeId[], node: NodeId): NodeId =>
  ring[(ring.indexOf(node) + 1) % ring.length]!;
