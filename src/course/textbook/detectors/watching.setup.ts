import type { Bound, Port } from "../../../model/index.ts";
import { numbered, type Setup } from "../../../tools/simulator/index.ts";

/** `n` processes with the same stack and no requests: detectors run by themselves. */
export const watching = <P extends Port>(n: number, stack: Bound<P>): Pick<Setup, "processes" | "workload"> => ({
  processes: Array.from({ length: n }, (_, node) => ({ ...numbered(node), stack })),
  workload: () => [],
});

/**
 * Runs last long enough for the growing timeouts to exceed the bound on delays.
 *
 * Each run draws that bound, so that round trips take at most 20, 38, 56 or 74 ms. With steps of 40 ms, the first
 * timeout is either above the bound or clearly below it. If it were just below, only a rare delay would exceed it, and
 * the last false suspicion could come after any time limit. For example, with steps of 30 ms, 8 of 500 runs still have
 * a false suspicion in their last half second. That isn't a fault of the detector, and the simulator reports that the
 * liveness timeout was too short.
 */
export const timing: Pick<Setup, "windowMs" | "patienceMs" | "dials"> = {
  windowMs: 200,
  patienceMs: 2_200,
  dials: { boundFactorMax: 5, gstMs: 300 },
};

/** No false suspicion may occur in this many milliseconds before the end of a run. */
export const calmMs = 500;
