import { equal } from "../model/index.ts";
import type { Snapshot } from "../simulate/index.ts";
import type { ViewsAt } from "./frame.ts";
import type { LaidOut, Moment } from "./lay-out-figure.ts";
import type { PreparedRun } from "./prepare-run.ts";

/** How often the views are drawn while time passes between two rows, so that timers drain and clocks tick. */
const samples = 12;

/** A lesson's views must describe the end of each step, and need not cope with the states in between. */
const viewsAt = (row: number, snapshot: Snapshot, viewsOf: PreparedRun["views"]): readonly ViewsAt[] => {
  try {
    return [{ row, isSample: false, views: viewsOf(snapshot) }];
  } catch {
    return [];
  }
};

/** The state of `from` at the times up to `to`, as far as its views depend on the time. */
const waiting = (from: Moment, to: Moment, viewsOf: PreparedRun["views"]): readonly ViewsAt[] => {
  const passedMs = to.snapshot.nowMs - from.snapshot.nowMs;
  const at = (share: number): readonly ViewsAt[] => {
    const nowMs = from.snapshot.nowMs + share * passedMs;
    return viewsAt(from.row + share * (to.row - from.row), { ...from.snapshot, nowMs }, viewsOf);
  };
  if (to.row <= from.row || equal(at(0)[0]?.views, at(1)[0]?.views)) return [];
  return Array.from({ length: samples }, (_, sample) => at((sample + 1) / samples))
    .flat()
    .map((one) => ({ ...one, isSample: true }));
};

/** The views at each moment of a step. */
export const motionOf = ({ figure, moments: all }: LaidOut, viewsOf: PreparedRun["views"]): readonly ViewsAt[] => {
  // A move that draws nothing has the row of the next move, which may lie beyond the figure.
  const moments = all.map((one, at) => ({
    ...one,
    row: Math.min(figure.rows - 1, Math.max(...all.slice(0, at + 1).map(({ row }) => row))),
  }));
  return moments.flatMap((moment, at) => [
    ...(at === 0 ? [] : waiting(moments[at - 1]!, moment, viewsOf)),
    ...viewsAt(moment.row, moment.snapshot, viewsOf),
  ]);
};
