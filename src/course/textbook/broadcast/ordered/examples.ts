import type { TimedExample } from "../../../../tools/simulator/scenario/timed-example.ts";
import { acknowledgements, crash, detector, type TimedExamples } from "../../timed-example.setup.ts";

const concurrent: TimedExample["calls"] = [
  [1, "p1", "broadcast", "a"],
  [2, "p2", "broadcast", "b"],
];

export const orderedBroadcastExamples: TimedExamples = {
  "broadcast/fifo": {
    calls: [
      [1, "p0", "broadcast", "first"],
      [8, "p0", "broadcast", "second"],
    ],
    late: [
      [0, 2, 0],
      [1, 2, 0],
    ],
    hidesCopies: true,
    parts: [
      [20, "p0 broadcasts two messages. The first is slow on its way to p2, so p2 holds the second back."],
      ["p2 deliver", "When the first arrives, p2 delivers both in the sender's order."],
    ],
  },
  "broadcast/causal-no-waiting": {
    calls: [
      [1, "p0", "broadcast", "ask"],
      [10, "p1", "broadcast", "reply"],
    ],
    late: [
      [0, 2, 0],
      [1, 2, 0],
    ],
    hidesCopies: true,
    parts: [
      ["p1 deliver", "p0 broadcasts a question, which is slow on its way to p2."],
      [
        "p2 deliver",
        "The reply of p1 carries the question as its past. p2 delivers both in causal order, without waiting.",
      ],
    ],
  },
  "broadcast/causal-garbage-collecting": {
    calls: [
      [1, "p0", "broadcast", "a"],
      [7, "p1", "broadcast", "b"],
      [40, "p2", "broadcast", "c"],
    ],
    hidesCopies: true,
    hides: { ...detector, ...acknowledgements },
    parts: [
      ['p2 deliver(p1, "b")', "p1 doesn't know yet that all have delivered a, so b carries a as its past."],
      ['p0 deliver(p2, "c")', "All processes have acknowledged a and b. So c travels with an empty past."],
    ],
  },
  "broadcast/total-order-sequencer": {
    calls: concurrent,
    hidesCopies: true,
    parts: [
      [8, "p1 and p2 send their messages to the sequencer p0, which numbers them."],
      [14, "Every process delivers by these numbers: a, then b. Even p2 delivers a before its own message."],
    ],
  },
  "broadcast/total-order-lamport": {
    calls: concurrent,
    parts: [
      [
        8,
        "p1 and p2 broadcast with the same Lamport time. A process holds a message back until it has heard a later time from all others.",
      ],
      ['p2 deliver(p2, "b")', "All deliver a and then b: the process id breaks the tie."],
    ],
  },
  "broadcast/total-order-consensus": {
    calls: [[5, "p1", "broadcast", "a"]],
    faults: [crash(0, 0)],
    hidesCopies: true,
    hides: { "other messages of Paxos": ["refuse", "ballot", "accepted", "chosen"] },
    parts: [
      [11, "p0 has crashed. p1 spreads a by reliable broadcast, and proposes it as the next batch."],
      [35, "Two of three are a majority: Paxos decides the batch, and both deliver it."],
    ],
  },
  "broadcast/fifo-total-order": {
    calls: [
      [1, "p1", "broadcast", "first"],
      [3, "p1", "broadcast", "second"],
    ],
    late: [[1, 0, 0]],
    hidesCopies: true,
    parts: [
      [
        20,
        "The second message of p1 overtakes the first, so the sequencer p0 gives it the first place in the order, place 0. All hold it back.",
      ],
      [
        'p2 deliver(p1, "second")',
        "The first message gets place 1. All processes deliver in the same order, and it is the sender's.",
      ],
    ],
  },
};
