import type { NodeId } from "../../../../model/index.ts";
import type { Progress, RaftState } from "../../../../service/consensus/raft/raft-state.ts";
import {
  type AnyProperty,
  type Inspection,
  property,
  type RunSite,
} from "../../../../tools/checkers/properties/property.ts";
import { steppedOf } from "../../../textbook/consensus/invariants/stepped.setup.ts";
import {
  durableLogAt,
  entryIn,
  holds,
  logAt,
  serverAt,
} from "../../../textbook/consensus/raft/invariants/server-view.setup.ts";

/** The reason why a leader's `matchIndex` for a follower is wrong, or null if it is justified. */
const objectionTo = (look: Inspection, path: string, leader: NodeId, { node, matchIndex }: Progress): string | null => {
  const { currentTerm } = serverAt(look, leader, path)!;
  const follower = serverAt(look, node, path);
  // A later leader may have replaced the entries since the follower acknowledged them.
  if (follower === undefined || follower.currentTerm > currentTerm) return null;
  if (follower.currentTerm < currentTerm) return `which is still in term ${follower.currentTerm}`;
  const term = entryIn(logAt(look, leader, path), matchIndex)?.term;
  if (term === undefined || holds(look, node, path, durableLogAt(look, node, path), { index: matchIndex, term }))
    return null;
  return "which does not have that entry on disk";
};

/**
 * Whenever a leader raises the `matchIndex` of a follower, the follower really has that entry. Commits are computed
 * from `matchIndex`, so this property reveals a wrong value long before it causes a wrong commit.
 */
export const matchIndexIsTrue = (path: string): AnyProperty =>
  property<{ readonly nodes: readonly NodeId[]; readonly known: number[][] }>({
    id: "MatchIndexIsTrue",
    kind: "safety",
    auxiliary: true,
    text: "If a leader counts a follower for an entry, the follower has that entry on disk and has reached the leader's term.",
    init: ({ nodes }: RunSite) => ({ nodes, known: nodes.map(() => []) }),
    inspect({ nodes, known }, look, report) {
      for (const leader of steppedOf(look, nodes)) {
        const { leading, currentTerm } = (look.state(leader, path) ?? {}) as Partial<RaftState>;
        const counted = known[leader]!;
        if (leading == null) counted.length = 0;
        for (const progress of leading?.progress ?? []) {
          if (progress === null || progress.matchIndex <= (counted[progress.node] ?? 0)) continue;
          counted[progress.node] = progress.matchIndex;
          report.premise();
          const objection = objectionTo(look, path, leader, progress);
          if (objection !== null)
            report.violated(
              `the leader of term ${currentTerm} counts index ${progress.matchIndex} for process ${progress.node}, ${objection}`,
              look.event,
            );
        }
      }
    },
  });
