import type { TimedExample } from "../../../../tools/simulator/scenario/timed-example.ts";
import { acknowledgements, crash, crashAfter, detector, type TimedExamples } from "../../timed-example.setup.ts";

const one: TimedExample["calls"] = [[1, "p0", "broadcast", "m"]];

export const reliableBroadcastExamples: TimedExamples = {
  "broadcast/best-effort": {
    calls: [
      [1, "p0", "broadcast", "a"],
      [30, "p0", "broadcast", "b"],
    ],
    faults: [crashAfter(0, 29, 2)],
    hides: acknowledgements,
    parts: [
      [20, "The sender is correct, so every process delivers a."],
      [60, "p0 crashes while it sends b. p1 delivers b, and p2 never does."],
    ],
  },
  "broadcast/eager-reliable": {
    calls: one,
    faults: [crashAfter(0, 0, 2)],
    hides: acknowledgements,
    parts: [
      ["p1 deliver", "p0 crashes while it sends m, so only p1 receives it."],
      [20, "Every process relays a message when it first receives it. So p2 delivers m too."],
    ],
  },
  "broadcast/lazy-reliable": {
    calls: one,
    faults: [crashAfter(0, 0, 2)],
    hides: { ...acknowledgements, ...detector },
    hidesRoutine: true,
    parts: [
      ["p1 deliver", "p0 crashes while it sends m. p1 delivers m, but does not relay it yet."],
      ["p2 deliver", "Only when its failure detector reports the crash does p1 relay the messages of p0."],
    ],
  },
  "broadcast/uniform-all-ack": {
    calls: one,
    faults: [crash(2, 2)],
    hides: detector,
    parts: [
      [20, "p0 and p1 have m, and each knows that the other has it. They still wait for p2, which has crashed."],
      ["p1 deliver", "The failure detector reports the crash. Every live process has m, so both deliver it."],
    ],
  },
  "broadcast/uniform-majority-ack": {
    calls: one,
    faults: [crash(2, 0)],
    hides: acknowledgements,
    parts: [
      ["p1 deliver", "p2 has crashed. p1 receives m and relays it. It knows that two of three have m, so it delivers."],
      ["p0 deliver", "The sender, too, delivers only when it knows that a majority has m."],
    ],
  },
  "broadcast/uniform-majority-ack-of-four": {
    calls: one,
    faults: [crash(3, 0)],
    hides: acknowledgements,
    parts: [
      [
        8,
        "p3 has crashed. p1 and p2 receive m and relay it. Each knows only that the sender and itself have m. That is not a majority of four, so neither delivers yet.",
      ],
      ["p0 deliver", "Each process delivers when it knows that three have m."],
    ],
  },
  "broadcast/logged-best-effort": {
    calls: one,
    faults: [crash(2, 0, 40), crash(1, 20, 50)],
    parts: [
      [10, "p1 logs m. p2 is down and misses it."],
      [60, "p1 crashes too, and both restart."],
      ["p2 logged", "p0 retransmits m. p2 logs it now, and p1 finds it in its log and ignores the copy."],
    ],
  },
};
