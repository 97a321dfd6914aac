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
};
