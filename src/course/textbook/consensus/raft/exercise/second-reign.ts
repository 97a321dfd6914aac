// A leader that is elected again must forget which entries its followers had. Random faults almost never test that, so
// these runs have five servers and only planned partitions.
//
// 1. p0 is elected, since the others reach only p0.
// 2. p0 copies several entries to p1 alone, while the other three elect a leader with one entry.
// 3. That leader replaces the entries of p0.
// 4. p0 is elected again.
// 5. p0 copies a new entry to p3 alone. If it still counts the old entries of p1, that looks like a majority.
// 6. p1, p2 and p4 commit another entry.
//
// Duplicates of the answers of p1 may arrive as late as the fifth phase.
import type { Variant } from "../../../exercise.setup.ts";
import { inPhases, type Phases, requestsAt } from "./phases.ts";

const phases: Phases = [
  [1_000, ["01", "02", "03", "04"]],
  [1_700, ["01", "234"]],
  [2_000, ["0234"]],
  [3_000, ["03", "04"]],
  [3_200, ["03"]],
  [4_300, ["124"]],
];

export const secondReign: Variant = {
  ...inPhases(phases, 5, 2_500),
  workload: (draw) => [
    requestsAt(draw, 0, [1_010, 1_020, 1_030, 1_040, 1_050, 3_010]),
    requestsAt(draw, 2, [1_600, 4_100]),
  ],
};
