import { type Decision, type Edit, edited, following, recording, seeded } from "../../../model/index.ts";
import { blackBoxesOf, boxEventsMax } from "../engine/black-box.ts";
import type { Violation } from "../engine/recorder.ts";
import { type RunOptions, runWith } from "../engine/run.ts";
import type { InternalRunResult, RunResult, RunSource, WhenOwed } from "../engine/run-input.ts";
import { isScheduleEdit } from "../pinned/pinned-schedule.ts";
import type { Prepared } from "../scenario/prepare.ts";
import { countEvents, sliceOf } from "./causal-slice.ts";

/** The shortest run found that violates a property. */
export interface Counterexample {
  readonly source: RunSource;
  readonly violation: Violation;
  readonly result: RunResult;
  /** Length of the counterexample; see `countEvents`. */
  readonly events: number;
  /** The events to draw. */
  readonly slice: ReadonlySet<number>;
  /** Number of runs that shrinking took. */
  readonly runs: number;
  /** True if `shrinkStepsMax` ended its shrinking. */
  readonly reachedStepsMax?: true;
}

/** What shrinking reduces: the events, but for black boxes first the faults. */
export const sizeOf = ({ events, result }: Counterexample): number =>
  ((result as InternalRunResult).caveats?.faults ?? 0) * boxEventsMax + events;

/** Limits on shrinking. */
export interface ShrinkBudget {
  readonly runsMax: number;
  /** Returns true when the time budget is used up. It is called between runs. */
  readonly expired?: () => boolean;
  /** Called before each run, with the length of the counterexample that is being shrunk. */
  readonly progress?: (events: number) => void;
}

/** A run that violates the property, with the decisions that it made. */
export interface Attempt {
  readonly counterexample: Counterexample;
  readonly decisions: readonly Decision[];
}

export const kindOf = (prepared: Prepared, property: string): "safety" | "liveness" =>
  prepared.setup.properties.find(({ id }) => id === property)?.kind ?? "safety";

/** The counterexample in a traced run; undefined unless the run violates `property`. */
export const counterexampleOf = (
  prepared: Prepared,
  source: RunSource,
  property: string,
  result: RunResult,
): Counterexample | undefined => {
  const violation = result.violations.find(({ property: broken }) => broken === property);
  if (violation === undefined || result.trace === null) return undefined;
  const slice = sliceOf(result.trace, violation.events, kindOf(prepared, property));
  return { source, violation, result, events: countEvents(result.trace, slice), slice, runs: 0 };
};

/** Executes one candidate run. Returns undefined unless it violates `property`. */
export const attempt = (
  prepared: Prepared,
  source: RunSource,
  property: string,
  options: RunOptions,
  whenOwed: WhenOwed = "wait",
): Attempt | undefined => {
  const decisions: Decision[] = [];
  let recordedDecisions = Number.POSITIVE_INFINITY;
  const base = source.kind === "seed" ? edited(seeded(source.seed), source.edits) : following(source.path);
  const result = runWith(prepared, source, recording(base, decisions), {
    ...options,
    stopAtViolation: property,
    trace: true,
    whenOwed: (owed) => (owed === property ? whenOwed : "open"),
    atPatience: () => {
      recordedDecisions = decisions.length;
    },
  });
  decisions.length = Math.min(recordedDecisions, decisions.length);
  const counterexample = counterexampleOf(prepared, source, property, result);
  const boxes = blackBoxesOf(prepared.setup);
  return counterexample && { counterexample, decisions: boxes ? decisions.filter(boxes.mayEdit) : decisions };
};

type Identity = Pick<Decision, "name" | "which" | "count">;

/**
 * Returns a function that tests whether a decision is in `decisions`. It uses an index, because a long run has too many
 * decisions for a linear search.
 */
export const isAmong = (decisions: readonly Identity[]): ((decision: Identity) => boolean) => {
  const keyOf = ({ name, which, count }: Identity): string => `${which} ${count} ${name}`;
  const keys = new Set(decisions.map(keyOf));
  return (decision) => keys.has(keyOf(decision));
};

/** Drops the edits of decisions that the shrunk run never makes, which shortens the replay string. */
export const withoutUnusedEdits = (source: RunSource, decisions: readonly Decision[]): RunSource => {
  const isMade = isAmong(decisions);
  const isUsed = (edit: Edit): boolean => isScheduleEdit(edit) || isMade(edit);
  return source.kind === "seed" ? { ...source, edits: source.edits.filter(isUsed) } : source;
};
