import { ballots } from "../consensus/omissions.setup.ts";
import { crash, type TimedExamples } from "../timed-example.setup.ts";

export const modelsExamples: TimedExamples = {
  "models/assumptions": {
    calls: [
      [0, "p0", "ask", 1],
      [40, "p0", "ask", 2],
    ],
    faults: [crash(2, 30)],
    parts: [
      [
        "p0 present(1",
        "p0 pings the others and waits for one round trip. Both reply in time, so all three are present.",
      ],
      [
        "p0 present(2",
        "p2 crashes, and p0 misses its reply. That proves a crash only under three assumptions: no message is lost, crashes are final, and delays are bounded.",
      ],
    ],
  },
  "models/partial-failure": {
    calls: [
      [0, "p0", "ask", 1],
      [50, "p0", "ask", 2],
    ],
    late: [[2, 0, 0]],
    faults: [crash(2, 45)],
    parts: [
      ["p0 present(1", "p2 is slow. p0 goes on as soon as a majority is present: itself and p1."],
      ["p0 pong(1)", "The reply of p2 arrives late."],
      ["p0 present(2", "Now p2 has crashed. p0 sees no difference, and again goes on without it."],
    ],
  },
  "models/reduction": {
    calls: [
      [1, "p0", "propose", 0],
      [2, "p1", "propose", 1],
    ],
    hidesCopies: true,
    hides: ballots,
    parts: [
      [8, "p0 and p1 broadcast their proposals, 0 and 1."],
      [
        "p2 decide",
        "Total-order broadcast delivers the same one first everywhere, and each process decides it. That solves consensus.",
      ],
    ],
  },
};
