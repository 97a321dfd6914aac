import type { TellingRun } from "../../../tools/simulator/index.ts";
import { calls, receives } from "../scene-steps.setup.ts";

/** Chandy–Lamport: one transfer crosses the cut, and one comes after it. */
export const moneyInTransit: TellingRun = {
  title: "The balances show 170 of 200, and the rest is in a channel",
  parameters: { n: 2 },
  scenes: [
    {
      caption: "p0 records its balance of 100 and sends a marker. Then it sends 10 to p1.",
      steps: [calls(0, "p0", "snapshot"), calls(1, "p0", "transfer", 1, 10, "a1")],
    },
    {
      caption: "p1 sends 30 to p0. Then the marker arrives, and p1 records 70.",
      steps: [calls(2, "p1", "transfer", 0, 30, "b1"), receives(3, "p1", "p0")],
    },
    {
      caption: "The 10 arrive behind the marker. They are part of the 100 of p0, so p1 does not record them.",
      steps: [receives(4, "p1", "p0")],
    },
    {
      caption: "The 30 arrive ahead of the marker of p1, so p0 records them as in transit: 100 + 70 + 30 = 200.",
      steps: [receives(5, "p0", "p1"), receives(6, "p0", "p1")],
    },
  ],
};
