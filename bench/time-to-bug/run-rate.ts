// Compares how fast two versions make the runs of a long search. Only runs that are equal in both versions count.
import { processorMs } from "../support/processor-time.ts";
import { type Lab, labRunOptions } from "./labs.ts";
import { type Bug, seedsApart, timeToBug, withDefaults } from "./search.ts";

/** The first runs of a search hash every state. */
const runsSkipped = 50;
const runs = 120;

/** A version of the lab, and a bug as that version has it. */
type Subject = readonly [Lab, Bug];

/** Whether the first search for a bug goes beyond its first runs, or takes over two seconds. */
export const isSlow = (lab: Lab, bug: Bug): boolean => {
  const { runs, property } = timeToBug(lab, bug, 1, 2_000);
  return runs > runsSkipped || property === null;
};

interface TimedRun {
  readonly steps: number;
  readonly ms: number;
}

const timedRuns = ([lab, bug]: Subject, seed: number): readonly TimedRun[] => {
  const timed: TimedRun[] = [];
  let steps = 0;
  let startedAt = processorMs();
  lab.runCampaign(withDefaults(lab, bug), {
    ...labRunOptions,
    seed,
    runs,
    shrinkRunsMax: 0,
    afterStep: () => void steps++,
    progress() {
      const now = processorMs();
      timed.push({ steps, ms: now - startedAt });
      [steps, startedAt] = [0, now];
    },
  });
  return timed.slice(runsSkipped);
};

/** The runs per CPU second, divided by the baseline's. Runs count as equal if they have the same seed and as many steps. */
export const runRate = (current: Subject, baseline: Subject, searches: number): number => {
  // `isSlow` has warmed up only the baseline's compiler.
  for (const subject of [current, baseline]) timedRuns(subject, 1);
  let [currentMs, baselineMs] = [0, 0];
  for (let search = 0; search < searches; search++) {
    const seed = 1 + search * seedsApart;
    const [now, then] = [timedRuns(current, seed), timedRuns(baseline, seed)];
    for (const [at, { steps, ms }] of now.entries()) {
      if (steps !== then[at]?.steps) continue;
      currentMs += ms;
      baselineMs += then[at].ms;
    }
  }
  return baselineMs / currentMs;
};
