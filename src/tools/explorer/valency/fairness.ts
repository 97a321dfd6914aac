import type { Configuration, Configurations } from "./configuration.ts";
import { type Raised, raisedBetween } from "./repetition.ts";
import { type ScheduleStep, takeStep } from "./schedule.ts";

/** How often a cycle is replayed to check that it can repeat. */
const repetitions = 5;

/** The evidence that a cyclic schedule is a fair run of an asynchronous system. */
export interface Fairness {
  /** Steps of each process in one repetition. */
  readonly steps: readonly number[];
  /** Messages that arrive in one repetition. */
  readonly messages: number;
  /** The longest time, in steps, for which a message, timer or call was pending. */
  readonly waitMax: number;
  /** The counters that increase with each repetition. Everything else stays the same. */
  readonly raised: readonly Raised[];
  /** How often the steps were repeated for this check. */
  readonly repetitions: number;
}

/** Follows a schedule and tracks how long each pending event has waited. */
class TimedRun {
  here: Configuration;
  now = 0;
  messages = 0;
  waitMax = 0;
  readonly steps: number[];
  #since: readonly number[];
  readonly #all: Configurations;

  constructor(all: Configurations) {
    this.#all = all;
    this.here = all.initial;
    this.steps = all.initial.locals.map(() => 0);
    this.#since = all.initial.pending.map(() => 0);
  }

  /** How long the oldest pending event has waited. */
  get wait(): number {
    return this.now - Math.min(this.now, ...this.#since);
  }

  /** Takes a step. Returns an error message if the step is impossible or a process decides, else null. */
  take(step: ScheduleStep): string | null {
    const taken = takeStep(this.#all, this.here, step);
    if (taken === null) return `step ${this.now + 1} is not possible`;
    const { event, node, after } = taken;
    this.now++;
    this.steps[node]!++;
    if (this.#all.kindOf(event) === "message") this.messages++;
    this.#since = this.#sinceAfter(event, after);
    this.here = after;
    this.waitMax = Math.max(this.waitMax, this.wait);
    return after.decisions.some((value) => value !== null) ? `a process decides in step ${this.now}` : null;
  }

  /** Pending events keep their order, and new ones come last. */
  #sinceAfter(taken: number, after: Configuration): readonly number[] {
    const { pending } = this.here;
    const served = pending.indexOf(taken);
    const next: number[] = [];
    for (const [at, event] of pending.entries())
      if (at !== served && after.pending[next.length] === event) next.push(this.#since[at]!);
    return [...next, ...after.pending.slice(next.length).map(() => this.now)];
  }
}

/** Why the run is unfair after all repetitions, or null if it is fair. */
const faultOf = ({ here, steps, wait }: TimedRun, lap: number): string | null => {
  if (here.crashed.length > 1) return "more than one process crashes";
  // An empty cycle is fair only if no event is pending.
  if (lap === 0) return here.pending.length === 0 ? null : "events are still pending";
  const idle = steps.findIndex((count, node) => count === 0 && !here.crashed.includes(node));
  if (idle >= 0) return `process ${idle} takes no more steps`;
  return wait > lap * (repetitions - 1) ? "an event waits forever" : null;
};

/**
 * Checks, independently of the adversary, that the steps from `loopFrom` on can repeat forever in a fair run without a
 * decision. At most one process may crash, all others must keep taking steps, and no message, timer or call may wait
 * forever. Returns the reason if the check fails.
 */
export const fairnessOf = (
  all: Configurations,
  steps: readonly ScheduleStep[],
  loopFrom: number,
): Fairness | string => {
  const run = new TimedRun(all);
  for (const step of steps.slice(0, loopFrom)) {
    const wrong = run.take(step);
    if (wrong !== null) return wrong;
  }
  const lap = steps.slice(loopFrom);
  run.steps.fill(0);
  run.messages = 0;
  let raised: readonly Raised[] = [];
  for (let count = 0; count < repetitions; count++) {
    const start = run.here;
    for (const step of lap) {
      const wrong = run.take(step);
      if (wrong !== null) return wrong;
    }
    const higher = raisedBetween(all, start, run.here);
    if (higher === null)
      return `after step ${run.now} the processes are not where they were ${lap.length} steps before`;
    raised = higher;
  }
  const fault = faultOf(run, lap.length);
  if (fault !== null) return fault;
  const { waitMax } = run;
  const perLap = (count: number): number => count / repetitions;
  return { steps: run.steps.map(perLap), messages: perLap(run.messages), waitMax, raised, repetitions };
};
