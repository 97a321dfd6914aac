import type { TimedExample } from "../../../../tools/simulator/scenario/timed-example.ts";
import type { TimedExamples } from "../../timed-example.setup.ts";

const requests = { "requests to send": ["send("] };
const chain: TimedExample["calls"] = [
  [10, "A", "send", 1, "a"],
  [30, "B", "send", 2, "b"],
];
const withLocal: TimedExample["calls"] = [[5, "C", "local", "c"], ...chain];

export const logicalClocksExamples: TimedExamples = {
  "clocks/happens-before": {
    calls: withLocal,
    hides: requests,
    parts: [
      [
        "B deliver",
        "A sends a, and B delivers it. No chain of messages links C's local event to them: it is concurrent with both.",
      ],
      ["C deliver", "B then sends b to C. So A's send happened before C's delivery, and can have influenced it."],
    ],
  },
  "clocks/lamport": {
    calls: withLocal,
    hides: requests,
    parts: [
      [
        "B deliver",
        "Each event adds 1 to the counter of its process. A receiver first takes the maximum of its counter and the message's: B stamps the delivery with 2.",
      ],
      ["C deliver", "C jumps from 1 to 4. Along every chain of messages, the stamps grow."],
    ],
  },
  "clocks/ticking": {
    calls: [
      [0, "A", "local", "a"],
      [0, "C", "local", "c"],
      [50, "A", "send", 2, "a1"],
      [80, "C", "send", 0, "c1"],
    ],
    hides: requests,
    parts: [
      [
        "C deliver",
        "The clock of C ticks faster than that of A. It is already ahead of the stamp of a1, so it needs no correction.",
      ],
      ["A deliver", "The stamp of c1 is ahead of A's clock, so A sets its clock forward past it."],
    ],
  },
  "clocks/vector": {
    calls: withLocal,
    hides: requests,
    parts: [
      [
        "B deliver",
        "C's event has [0, 0, 1], and A's send has [1, 0, 0]. Neither is below the other, so they are concurrent.",
      ],
      [
        "C deliver",
        "A receiver takes the maximum of each entry. [1, 0, 0] is below [1, 2, 2], so A's send happened before C's delivery.",
      ],
    ],
  },
  "clocks/moon": {
    set: { stamps: "time of day" },
    late: [[0, 2, 0]],
    calls: [
      [5, "A", "send", 1, "question"],
      [6, "A", "send", 2, "question"],
      [15, "B", "send", 2, "reply"],
    ],
    hides: requests,
    parts: [
      ["B deliver", "A sends a question to B and C. The message to C is slow."],
      ["C deliver", "B replies, and C receives the reply first."],
      ["C deliver", "B's clock is behind A's, so the reply also has the earlier timestamp. Sorting does not help."],
    ],
  },
  "clocks/hybrid": {
    calls: [
      [10, "C", "send", 1, "c"],
      [40, "B", "send", 0, "b"],
    ],
    hides: requests,
    parts: [
      [
        "B deliver",
        "C's clock is ahead of B's. B keeps the time of the message and adds 1 to the counter, so the delivery is after the send.",
      ],
      [
        "A deliver",
        "Once B's own clock has passed that time, its stamps are the time of day again, with the counter at 0.",
      ],
    ],
  },
};
