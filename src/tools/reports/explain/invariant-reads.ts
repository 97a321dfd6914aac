import type { NodeId } from "../../../model/index.ts";
import type { Predicate } from "../../checkers/properties/invariant.ts";
import type { Snapshot } from "../../simulator/index.ts";
import { ReadWatch } from "../audit/read-watch.ts";

/**
 * The fields that an invariant reads of each process, in the state in which it is false. `isCorrect` tells the
 * processes that it gets to see.
 */
export const readsOf = (
  holds: Predicate,
  path: string,
  snapshot: Snapshot,
  isCorrect: (node: NodeId) => boolean,
): ReadonlyMap<NodeId, ReadonlySet<string>> => {
  const nodes = [...snapshot.names.keys()].filter(
    (node) => isCorrect(node) && snapshot.isUp(node) && snapshot.state(node, path) !== undefined,
  );
  const reads = new Map(nodes.map((node) => [node, new Set<string>()]));
  const watched = (node: NodeId): unknown =>
    new ReadWatch((at, name, owner) => {
      const isMethod = name in owner && !Object.hasOwn(owner, name);
      if (at === "" && !isMethod) reads.get(node)!.add(name);
    }).copy(snapshot.state(node, path), "");
  try {
    holds(nodes.map(watched), nodes);
  } catch {
    // It can't work with the copies. What it has read so far is still shown.
  }
  return reads;
};
