import { crash, type TimedExamples } from "../timed-example.setup.ts";

export const detectorsExamples: TimedExamples = {
  "detectors/perfect": {
    set: { n: 2, f: 1 },
    faults: [crash(1, 40)],
    parts: [
      [39, "Every 25 ms, each process asks the other for a heartbeat. The replies arrive within the bound."],
      ["p0 crash(p1)", "p1 crashes. A live process would have replied by the next timeout, so p0 reports the crash."],
    ],
  },
  "detectors/leader-election": {
    set: { n: 3, f: 2 },
    faults: [crash(2, 15)],
    parts: [
      ["p2 crashes", "p2 has the highest rank, so it is the leader. It crashes."],
      [
        "p0 leader(p1)",
        "p2 does not reply to the heartbeat requests. At the next timeout, both others make p1 the leader.",
      ],
    ],
  },
  "detectors/eventual-leader": {
    set: { n: 2, f: 1 },
    faults: [{ kind: "pause", node: 1, at: 30, until: 90 }],
    parts: [
      [20, "Both processes trust p1, which has the higher rank."],
      [
        "p0 trust(p0)",
        "p1 pauses and misses a heartbeat request. p0 suspects it and trusts itself: there are two leaders.",
      ],
      ["p0 trust(p1)", "p1 replies again. p0 restores it and lengthens its timeout, and both trust one leader."],
    ],
  },
};
