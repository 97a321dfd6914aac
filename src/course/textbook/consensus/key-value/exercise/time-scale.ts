// The Raft below a service may take 5 s for an election, and the client chooses its own timeouts. With fixed times, all
// faults would be over before such a hand-in has answered its first call.
import type { Setup } from "../../../../../tools/simulator/index.ts";
import { pilotRun } from "../../../exercise-timing.setup.ts";
import { appends, workloadOf } from "./workloads.ts";

const pilotSeeds = [1, 2, 3, 4, 5];
const pilotCalls = 6;
/** How long the pilot's calls take with the timeouts that the task suggests. */
const suggestedMs = 800;
const scaleMax = 20;

/** The times at which the calls of a pilot run complete. */
const resultTimesOf = (processes: Setup["processes"], seed: number): readonly number[] => {
  const workload = workloadOf([processes.length - 1], appends, pilotCalls, 1);
  const setup = { processes, workload, windowMs: 1, patienceMs: 2 * scaleMax * suggestedMs };
  const events = pilotRun(processes[0]!.stack!, processes.length, seed, setup);
  return events.filter(({ kind }) => kind === "answer").map(({ at }) => at);
};

const measuredScale = (processes: Setup["processes"]): number => {
  const durationsMs: number[] = [];
  for (const seed of pilotSeeds) {
    const timesMs = resultTimesOf(processes, seed);
    if (timesMs.length > 0) durationsMs.push((timesMs.at(-1)! * pilotCalls) / timesMs.length);
    // The hand-in is stuck or very slow, so each further pilot would run to its limit too.
    if (timesMs.length < pilotCalls) break;
  }
  const medianMs = durationsMs.sort((a, b) => a - b)[durationsMs.length >> 1] ?? suggestedMs;
  return Math.min(scaleMax, medianMs / suggestedMs);
};

/** By the stacks of a hand-in, and the number of processes. A test with its own setup also builds the usual one. */
const knownScales = new WeakMap<object, Map<number, number>>();

/**
 * How long a hand-in takes, as a multiple of what the task suggests. `processes` run its `stacks`, and the last one must be
 * a client.
 */
export const timeScaleOf = (stacks: object, processes: Setup["processes"]): number => {
  const scales = knownScales.getOrInsertComputed(stacks, () => new Map<number, number>());
  return scales.getOrInsertComputed(processes.length, () => measuredScale(processes));
};
