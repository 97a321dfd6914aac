import {
  assert,
  type DiskImage,
  type Trace,
  type TraceEvent,
  traceFormat,
  traceVersion,
} from "../../../model/index.ts";
import type { PropertyKind } from "../../checkers/index.ts";
import { countEvents, sliceOf } from "../../simulator/index.ts";
import type { Exploration } from "../exploration.ts";
import type { InitialState } from "../states/initial-states.ts";
import { TraceRecorder } from "./trace-recorder.ts";

/** A run that a search found, replayed as a trace. */
export interface ExploredRun {
  readonly property: string;
  readonly clause: string;
  /** The run grades a hand-in, and a module of the exercise has thrown. */
  readonly isInExercise?: true;
  /** The ids of the events that show the violation. */
  readonly faulty: readonly number[];
  readonly trace: Trace;
  /** The ids of the events to draw: those that make up the counterexample. */
  readonly slice: ReadonlySet<number>;
  /** The length of the counterexample, in events. */
  readonly events: number;
  /** The number of search steps in the run, of processes and of the network. */
  readonly steps: number;
  /**
   * For an infinite run, the index of the first event of the cycle. It equals the number of events if the run ends in a
   * quiescent state.
   */
  readonly loop?: number;
  /** What a process holds after each of its steps: the states of its modules by path, and its disk. */
  readonly states?: readonly {
    readonly event: number;
    readonly node: number;
    readonly states: readonly (readonly [path: string, state: object])[];
    readonly disk: DiskImage;
  }[];
}

/** Which property a counterexample is for, and how to label its trace. */
export interface CounterexampleLabel {
  readonly property: string;
  readonly kind: PropertyKind;
  readonly code: string;
  /** For an infinite run, the number of steps before the cycle. */
  readonly loopFrom?: number;
}

/** Replays a schedule that violates a property and returns the counterexample. */
export const counterexampleOf = (
  exploration: Exploration,
  origin: InitialState,
  schedule: readonly (readonly [event: number, choice: number])[],
  { property, kind, code, loopFrom }: CounterexampleLabel,
): ExploredRun => {
  const recorder = new TraceRecorder(exploration, origin, property);
  for (const [at, [event, choice]] of schedule.entries()) {
    if (at === loopFrom) recorder.startCycle();
    recorder.take(event, choice);
  }
  if (loopFrom === schedule.length) recorder.startCycle();
  if (loopFrom !== undefined) recorder.closeCycle();
  const { violation, events, loop } = recorder;
  assert(
    violation !== null,
    `the search found a violation of ${property}, but replaying the run does not reproduce it`,
  );
  const trace = traceOf(exploration, events, code);
  const slice = sliceOf(trace, violation.events, kind);
  return {
    property,
    clause: violation.clause,
    ...(violation.isInExercise && { isInExercise: true }),
    faulty: violation.events,
    trace,
    slice,
    events: countEvents(trace, slice),
    steps: schedule.length,
    states: recorder.states,
    ...(loop === undefined ? {} : { loop }),
  };
};

const traceOf = ({ prepared }: Exploration, events: readonly TraceEvent[], code: string): Trace => {
  const { scenario, model, parameters, setup } = prepared;
  const nodes = setup.processes.map(({ name }, id) => ({ id, name }));
  return {
    header: {
      format: traceFormat,
      version: traceVersion,
      scenario: scenario.id,
      model,
      parameters,
      seed: 0,
      code,
      nodes,
      ...(scenario.labels === undefined ? {} : { labels: scenario.labels }),
    },
    events,
  };
};

/**
 * Replays a schedule that violates nothing, such as the path to a goal. The slice contains every event. `loopFrom` is
 * the number of steps before the cycle.
 */
export const runOf = (
  exploration: Exploration,
  origin: InitialState,
  schedule: readonly (readonly [event: number, choice: number])[],
  {
    id,
    text,
    code,
    loopFrom,
  }: Omit<CounterexampleLabel, "kind" | "property"> & { readonly id: string; readonly text: string },
): ExploredRun => {
  const recorder = new TraceRecorder(exploration, origin, "");
  for (const [at, [event, choice]] of schedule.entries()) {
    if (at === loopFrom) recorder.startCycle();
    recorder.take(event, choice);
  }
  const trace = traceOf(exploration, recorder.events, code);
  const slice = new Set(trace.events.map(({ id: event }) => event));
  return {
    property: id,
    clause: text,
    faulty: [trace.events.length - 1],
    trace,
    slice,
    events: countEvents(trace, slice),
    steps: schedule.length,
    states: recorder.states,
    ...(recorder.loop === undefined ? {} : { loop: recorder.loop }),
  };
};
