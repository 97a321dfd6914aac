import { type Bound, stack } from "../../../../model/index.ts";
import { properties } from "../../../../tools/checkers/index.ts";
import { type AnyScenario, choice, integer, numbered, scenario } from "../../../../tools/simulator/index.ts";
import { elapsedIsNotNegative } from "../properties.ts";
import type { LeapSecond } from "./leap-smear.ts";
import { smearedStopwatch } from "./smeared-stopwatch.ts";
import { type Stopwatch, stopwatch } from "./stopwatch.ts";

/** Milliseconds from the start of a run to its leap second. */
const leapsAtMs = 50;
/** The leap second as a time of day: runs start at midnight of a fixed day. */
const leap: LeapSecond = { at: 1_800_000_000_000 + leapsAtMs, smearMs: 100_000 };

export const leapSecondScenario: AnyScenario = scenario({
  id: "clocks/leap-second",
  title: "Leap seconds: repeat a second or smear it over the day",
  about:
    "A clock that inserts a leap second shows the last second of the day twice, so a duration across it can be negative, on all computers at once. A smeared clock runs a little slower for a while instead: every duration is slightly off, but none is negative.",
  model: { network: "fair-loss", nodes: "crash-stop", timing: "asynchronous" },
  labels: { "request measure": "measure({0}, {1} ms)", "indication elapsed": "elapsed({0}, {1} ms)" },
  parameters: {
    n: integer("processes", 2, 1, 10),
    measurements: integer("measurements of each process", 4, 1, 100),
    clock: choice("how the time of day takes the leap second", ["smeared", "leaping"]),
  },
  setup: ({ n, measurements, clock }) => {
    const watch: Bound<Stopwatch> =
      clock === "smeared" ? stack(smearedStopwatch(leap), {}) : stack(stopwatch({ clock: "wall" }), {});
    return {
      processes: Array.from({ length: n }, (_, node) => ({ ...numbered(node), stack: watch })),
      workload: (draw) =>
        Array.from({ length: n }, (_, node) => ({
          node,
          calls: Array.from({ length: measurements }, (_, count) => ({
            request: "measure",
            args: [`work ${count + 1}`, 60 + draw.below("duration", 60)],
            until: ["elapsed"],
          })),
        })),
      properties: properties(elapsedIsNotNegative("MC1")),
      plan: [{ kind: "leap-second", at: leapsAtMs }],
      faults: { clockDrifts: 1 },
      windowMs: 400,
      patienceMs: 1_000,
    };
  },
  counterexamples: [
    {
      change: "the clock repeats the last second of the day",
      parameters: { clock: "leaping" },
      violates: "MC1",
      eventsMax: 3,
    },
  ],
});
