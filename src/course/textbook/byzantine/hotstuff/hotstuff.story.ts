import type { TellingRun } from "../../../../tools/simulator/index.ts";
import { proposes, receives, type Steps, scenes, syncs } from "../../consensus/story-steps.setup.ts";

/** One view among p1, p2 and p3: proposal, votes, certificate. */
const viewOf = (leader: number): Steps => {
  const others = [1, 2, 3].filter((node) => node !== leader);
  const allReceive = (kind: string) => others.flatMap((node) => [...receives(node, kind, leader), ...syncs(node)]);
  return [allReceive("proposal"), receives(leader, "vote", ...others), syncs(leader), allReceive("certified")].flat();
};

/** How the chain grows until its first block is committed. */
export const threeChain: TellingRun = {
  title: "Three leaders, three blocks, one commit",
  scenes: scenes(
    [
      "View 1: p1 proposes block B1 with the command a. Three votes certify it; p0 is not needed. Chain: B1 (certified).",
      proposes(1, "a"),
      syncs(1),
      viewOf(1),
    ],
    ["View 2: p2 adds an empty block. Chain: B1 (locked) ← B2 (certified).", viewOf(2)],
    [
      "View 3: p3 adds another. Its certificate shows that a quorum is locked on B1. Chain: B1 (committed) ← B2 (locked) ← B3 (certified).",
      viewOf(3),
    ],
  ),
};
