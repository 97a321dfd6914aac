import type { AnyBound } from "../../../model/index.ts";
import { pilotRun } from "../../exercise-timing.setup.ts";

/** The middle of the timeouts that the task suggests. */
const suggestedTimeoutMs = 350;
/** The next length is tried only if the coordinator has not decided yet. */
const pilotLengthsMs = [1_000, 30_000];

/** When a coordinator that gets no vote decides. */
const timeoutMsOf = (coordinator: AnyBound): number | undefined => {
  for (const windowMs of pilotLengthsMs) {
    const events = pilotRun(coordinator, 2, 1, {
      workload: () => [{ node: 0, calls: [{ request: "commit", args: [] }] }],
      dials: { loss: 1 },
      windowMs,
    });
    const decision = events.find(({ kind, name, node }) => kind === "answer" && name === "decide" && node === 0);
    if (decision !== undefined) return decision.at;
  }
  return undefined;
};

/** The candidates for a hand-in's time scale: that of its timeout for three of four runs, and the task's own. */
export const timeScalesOf = (coordinator: AnyBound): readonly number[] => {
  const scale = Math.max(1, Math.round((timeoutMsOf(coordinator) ?? 0) / suggestedTimeoutMs));
  return [scale, scale, scale, 1];
};
