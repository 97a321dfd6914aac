import type { NodeId } from "../../../../model/index.ts";
import type { TellingRun } from "../../../../tools/simulator/index.ts";
import { losses } from "../../scene-steps.setup.ts";
import {
  crashes,
  proposes,
  receives,
  receivesExactly,
  type Steps,
  scenes,
  syncs,
  timesOut,
} from "../story-steps.setup.ts";

/** Phase 1 with these acceptors. */
export const elects = (leader: NodeId, ...acceptors: readonly NodeId[]): Steps =>
  [
    timesOut(leader, "log.election"),
    syncs(leader),
    ...acceptors.flatMap((node) => [receives(node, "prepare", leader), syncs(node), receives(leader, "promise", node)]),
  ].flat();

/** Phase 2 of the oldest proposal with one acceptor. */
export const accepts = (node: NodeId, leader: NodeId): Steps =>
  [receives(node, "accept", leader), syncs(node), receives(leader, "accepted", node)].flat();

/** A leader crashes after slot 2 was chosen, and before slot 1 was. */
export const holeInTheLog: TellingRun = {
  title: "A leader leaves a hole, and the next one fills it",
  decisions: losses(3, [0, 1, 2], [0, 2, 2], [0, 2, 4]),
  scenes: scenes(
    ["p0 runs phase 1 once, for all slots. With the promise of p1 it leads.", elects(0, 1)],
    [
      "It proposes a for slot 1 and b for slot 2, without another phase 1. Three of the four accepts are lost.",
      proposes(0, "a"),
      syncs(0),
      proposes(0, "b"),
      syncs(0),
    ],
    [
      "Only b reaches p1. Slot 2 is chosen, but waits behind the hole at slot 1. Then p0 crashes.",
      receivesExactly(1, { kind: "accept", ballot: 0, slot: 2, command: "b" }, 0),
      syncs(1),
      receives(0, "accepted", 1),
      crashes(0),
    ],
    ["p2 takes over. p1 reports b for slot 2 and nothing for slot 1, so a was not chosen.", elects(2, 1), syncs(2)],
    [
      "p2 fills slot 1 with a no-op, and proposes b again. Both are committed.",
      accepts(1, 2),
      syncs(2),
      accepts(1, 2),
      syncs(2),
    ],
  ),
};

/** Flexible Paxos with quorums that are one replica too small to intersect. */
export const disjointQuorums: TellingRun = {
  title: "q1 + q2 = n: two halves choose two commands",
  parameters: { q1: 2 },
  scenes: scenes(
    [
      "p0 leads, and commits a with p1 alone. Flexible Paxos allows that.",
      elects(0, 1),
      proposes(0, "a"),
      syncs(0),
      accepts(1, 0),
      syncs(0),
    ],
    [
      "With q1 = 2, p2 needs only the promise of p3. With q1 = 3 it would have to ask p0 or p1, and would find a.",
      elects(2, 3),
    ],
    ["p2 takes slot 1 for free, and commits b there.", proposes(2, "b"), syncs(2), accepts(3, 2), syncs(2)],
  ),
};
