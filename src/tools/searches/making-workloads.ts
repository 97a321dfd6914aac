import { activities, activity } from "../../model/index.ts";
import type { Prepared } from "../simulator/index.ts";
import type { SearchClock } from "./search-clock.ts";

/** The time was used up, or a signal came, before all workloads were listed. */
export class WorkloadsError extends Error {
  override readonly name: string = "WorkloadsError";
  readonly code: "TOO_MANY_WORKLOADS" = "TOO_MANY_WORKLOADS";
}

/**
 * The scenario with a workload that reports progress and respects the time limit. An exhaustive search first lists
 * every way to draw the workload.
 */
export const makingWorkloads = (prepared: Prepared, clock: SearchClock): Prepared => {
  const { setup } = prepared;
  let made = 0;
  const workload: typeof setup.workload = (draw) => {
    if (clock.stopped && !clock.hasBegun) throw new WorkloadsError("interrupted before any state was searched");
    if (clock.isPast(1) && !clock.hasBegun)
      throw new WorkloadsError(
        `too many workloads: ${made} were listed before the time was used up, and no state was searched. Draw less in the workload, and draw the times before calls with draw.pause`,
      );
    made++;
    activity.word[0] = activities.workload;
    try {
      return setup.workload(draw);
    } finally {
      activity.word[0] = activities.none;
    }
  };
  return { ...prepared, setup: { ...setup, workload } };
};
