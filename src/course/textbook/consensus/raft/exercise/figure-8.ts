// Random faults almost never lead to figure 8 of the paper, so these runs have three planned partitions.
//
// 1. The first server is cut off. If it leads, it appends a request that no other server gets.
// 2. The second server is cut off. If it has led since, it does the same. The first is elected again, and copies its
//    old entry to the third.
// 3. The first server is cut off. The second can be elected, and overwrite that entry, although a majority has it.
import type { Draw } from "../../../../../tools/simulator/index.ts";
import type { Variant } from "../../../exercise.setup.ts";
import { inPhases, requestsAt } from "./phases.ts";

const startMs = 600;
/** Enough for an election. */
const phaseMs = 600;

/** A retry before the third phase would give the first server an entry of its new term, which commits the old one. */
export const figure8RetryMs: number = 2 * phaseMs + 100;

/** The roles are drawn, because with fixed timeouts the same server wins every election that it can win. */
export const figure8 = (draw: Draw): Variant => {
  const first = draw.below("first leader", 3);
  const second = (first + 1 + draw.below("second leader", 2)) % 3;
  const third = 3 - first - second;
  const withoutFirst = `${second}${third}`;
  const withoutSecond = `${first}${third}`;
  const phases = [[`${first}${second}`, withoutSecond], [withoutFirst], [withoutSecond], [withoutFirst]];
  const variant = inPhases(
    phases.map((groups, phase) => [startMs + phase * phaseMs, groups]),
    3,
    0,
  );
  return {
    ...variant,
    dials: { ...variant.dials, duplication: 0 },
    workload: (own) => [requestsAt(own, first, [startMs + 1]), requestsAt(own, second, [startMs + phaseMs + 1])],
  };
};
