import type { NodeId } from "../../../../model/index.ts";
import type { TellingRun } from "../../../../tools/simulator/index.ts";
import { lossesWithSender } from "../../scene-steps.setup.ts";
import { crashes, proposes, receives, receivesExactly, type Steps, scenes, timesOut } from "../story-steps.setup.ts";

/** The detector of a process asks all, and reports those that do not reply. */
const detects = (node: NodeId, alive: readonly NodeId[]): Steps => [
  ...alive.flatMap((other) => [...receivesExactly(other, "request", node), ...receivesExactly(node, "reply", other)]),
  ...timesOut(node, "detector.timeout"),
];
const startsDetector = (node: NodeId): Steps => timesOut(node, "detector.timeout");

/** Flooding without a crash. */
export const smallestWins: TellingRun = {
  title: "Without a crash, one round decides the smallest value",
  scenes: scenes(
    ["p0 proposes z, p1 proposes x, and p2 proposes y.", proposes(0, "z"), proposes(1, "x"), proposes(2, "y")],
    [
      "Each process receives all three values, and decides the smallest: x.",
      ...[0, 1, 2].map((node) => receives(node, "proposal", 0, 1, 2)),
    ],
  ),
};

/** Regular agreement holds, and uniform agreement does not. */
export const decidesAlone: TellingRun = {
  title: "Regular, not uniform: the first process decides alone and crashes",
  decisions: lossesWithSender(3, [0, 1, 0], [0, 2, 0]),
  parameters: { uniform: true },
  scenes: scenes(
    ["p0 is first in rank, so it decides its own value at once.", proposes(0, "z"), proposes(1, "x"), proposes(2, "y")],
    ["p0 crashes, and its messages are lost with it.", crashes(0)],
    ["p1 detects the crash. Now it is first, and decides x.", startsDetector(1), detects(1, [1, 2])],
    [
      "p2 adopts x. The correct processes agree, but p0 may have acted on z before it crashed.",
      receives(2, "decided", 1),
      startsDetector(2),
      detects(2, [1, 2]),
      receives(1, "decided", 0),
      receives(2, "decided", 0),
    ],
  ),
};

/** Shows the limit of deciding early, which assumes that a crash loses the messages of only one round. */
export const overlappingRounds: TellingRun = {
  name: "overlapping-rounds",
  title: "One crash loses the messages of two rounds, and early decisions differ",
  decisions: lossesWithSender(5, [2, 0, 2], [2, 0, 3]),
  parameters: { n: 5, f: 3 },
  scenes: scenes(
    ["p4 crashes, and p2 detects it.", crashes(4), startsDetector(2), detects(2, [0, 1, 2, 3])],
    [
      "The others propose. Only p2 receives the smallest value, a. It starts round 2.",
      ...["d", "c", "b", "a"].map((value, node) => proposes(node, value)),
      receives(2, "proposal", 0, 1, 2, 3),
    ],
    [
      "p2 and p3 crash. Both messages of p2 have reached p1, and neither has reached p0.",
      receives(1, "proposal", 2, 2, 0, 1),
      receives(0, "proposal", 0, 1),
      crashes(2),
      crashes(3),
    ],
    [
      "p0 and p1 detect the crashes, and start round 2.",
      ...[0, 1].flatMap((node) => [startsDetector(node), detects(node, [0, 1])]),
    ],
    [
      "Each has the same senders in both rounds, so each decides. Only p1 knows a. Uniform flooding does not decide early.",
      ...[0, 1].map((node) => receives(node, "proposal", 0, 1)),
      receives(0, "proposal", 2, 2),
    ],
  ),
};
