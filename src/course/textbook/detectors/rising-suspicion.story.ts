import type { TellingRun } from "../../../tools/simulator/index.ts";
import { crashes, receives, type Step, timesOut } from "../scene-steps.setup.ts";

const samples = (...times: readonly number[]): readonly Step[] =>
  times.map((ms) => timesOut(ms, "p0", "accrual.sample"));

/** φ-accrual: the curve of φ, and two thresholds on it. */
export const risingSuspicion: TellingRun = {
  title: "φ rises with the silence, and passes two thresholds",
  scenes: [
    {
      caption:
        "p0 expects a heartbeat every 40 ms. The first one is late: φ passes 1, and the eager caller suspects p1.",
      steps: [...samples(20, 40), timesOut(40, "p1", "accrual.heartbeat"), ...samples(60)],
    },
    {
      caption: "The heartbeat arrives, and φ drops. Only the eager caller was wrong.",
      steps: [receives(62, "p0", "p1"), ...samples(80)],
    },
    {
      caption: "p1 crashes. φ rises more slowly now, because p0 has learned that heartbeats vary.",
      steps: [crashes(80, 1), ...samples(100, 120, 140)],
    },
    {
      caption: "40 ms after the eager caller, the cautious one suspects p1 too: φ has passed 8.",
      steps: samples(160, 180),
    },
  ],
};
