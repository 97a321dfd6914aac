import type { AnyBound } from "../../../../model/index.ts";
import type { Setup } from "../../../../tools/simulator/index.ts";
import { atDrawnScale, pilotRun, stretched } from "../../exercise-timing.setup.ts";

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

/** From this scale on, a harsh run of 32 timeouts would have too many retransmissions for the limit on events. */
const slowScale = 4;

/** Stretches three of four runs to the hand-in's timeout. The others keep the task's times. */
export const atTimeScaleOf = (coordinator: AnyBound, setup: Setup): Setup => {
  const own = Math.max(1, Math.round((timeoutMsOf(coordinator) ?? 0) / suggestedTimeoutMs));
  if (own === 1) return setup;
  return atDrawnScale([own, own, own, 1], (scale) => {
    const { windowMs, ...rest } = stretched(setup, scale);
    const patienceMs = setup.patienceMs! + 2 * own * suggestedTimeoutMs;
    return { ...rest, windowMs: windowMs!, patienceMs, ...(own >= slowScale && { dials: { windowMs: windowMs! } }) };
  });
};
