import type { RunRequest } from "./run-request.ts";

/** The virtual time at which the front page's tour begins: a leader is elected, and the first values are written. */
export const startMs = 520;
/**
 * At this time the tour loops back to its start, unless the user has cut the leader off. If the cut came later, the
 * clients would finish too soon after it.
 */
export const latestCutMs = 1_600;
/** Cuts happen at multiples of this time, so that a test can try every possible cut. */
export const cutStepMs = 40;
/** The duration of the cut: long enough for an election, a write and a read. */
export const cutMs = 700;

/** The run of the tour. With this seed the first server is elected, which is the server that gets cut off. */
export const storyRequest = (cutAtMs: number | null, confirmsReads: boolean): RunRequest => ({
  scenario: "consensus/raft-stale-read",
  // The run without a cut has fewer operations. It only has to last until the tour loops back, and the page can't draw
  // its first frame until this run is computed.
  set: { cutAtMs: cutAtMs ?? 0, cutMs, operations: cutAtMs === null ? 24 : 40, confirmsReads },
  seed: 9,
  edits: [],
  faults: [],
});
