import { equal } from "../../model/index.ts";
import { microseconds, type Snapshot } from "../simulator/index.ts";
import type { ViewsAt } from "./frame.ts";
import { processOf } from "./label-events.ts";
import type { LaidOut, Moment } from "./lay-out-figure.ts";
import type { Picture } from "./picture.ts";
import type { PreparedRun } from "./prepare-run.ts";
import { type RingAt, type StepRing, shortStrip } from "./ring.ts";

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

/** A move that draws nothing has the row of the next move, which may lie beyond the figure. */
const momentsOf = ({ figure, moments }: LaidOut): readonly Moment[] =>
  moments.map((one, at) => ({
    ...one,
    row: Math.min(figure.rows - 1, Math.max(...moments.slice(0, at + 1).map(({ row }) => row))),
  }));

/** The row from which a step plays. A step may only deliver or lose messages of an earlier one, and so add no row. */
export const startRowOf = ({ figure, moments }: LaidOut): number =>
  Math.max(-0.5, Math.min(moments[0]!.row, figure.rows - (moments.length > 1 ? 2 : 1)));

/** The views at each moment of a step. */
export const motionOf = (laidOut: LaidOut, viewsOf: PreparedRun["views"]): readonly ViewsAt[] =>
  momentsOf(laidOut).flatMap((moment, at, moments) => [
    ...(at === 0 ? [] : waiting(moments[at - 1]!, moment, viewsOf)),
    ...viewsAt(moment.row, moment.snapshot, viewsOf),
  ]);

/** The ring at each moment of a step. */
export const ringMotionOf = (laidOut: LaidOut, ring: StepRing, picture: Picture): readonly RingAt[] =>
  momentsOf(laidOut).map(({ row, snapshot }) => ({
    row,
    atUs: Math.round(snapshot.nowMs * microseconds),
    lanes: laidOut.figure.lanes.map((_, lane) => {
      const timer = snapshot.timers.find(({ node, name }) => node === processOf(picture, lane) && name === ring.timer);
      return {
        face: ring.face?.(lane, snapshot),
        strip: shortStrip(ring.strip?.(lane, snapshot)),
        timer: timer && {
          setUs: Math.round(timer.setAtMs * microseconds),
          dueUs: Math.round(timer.dueAtMs * microseconds),
        },
      };
    }),
  }));
