// Collects the states of a run that is about to be drawn. Searches never do: it is many times slower than the run.

import type { EventId, Trace } from "../../../model/index.ts";
import type { Property } from "../../checkers/index.ts";
import { predicateOf } from "../../checkers/properties/invariant.ts";
import type { ExploredRun } from "../../explorer/index.ts";
import { blackBoxesOf } from "../../simulator/engine/black-box.ts";
import type { Violation } from "../../simulator/engine/recorder.ts";
import type { AfterStep, RunResult } from "../../simulator/engine/run-input.ts";
import { type Counterexample, type Prepared, type RunOptions, type RunSource, runOnce } from "../../simulator/index.ts";
import { timersOf } from "../../simulator/replay/snapshot-taker.ts";
import { type Drawing, drawViolation, type RunToDraw } from "../draw-violation.ts";
import { linksOf } from "./link-layers.ts";
import { pendingRequest } from "./pending-request.ts";
import { StateLog } from "./state-log.ts";
import { withoutGrader } from "./without-grader.ts";

const propertyOf = ({ setup }: Prepared, property: string) => setup.properties.find(({ id }) => id === property);

/** A simulated run with its violation. */
interface TracedRun {
  readonly trace: Trace;
  readonly slice: ReadonlySet<EventId>;
  readonly violation: Violation;
}

/**
 * The last event that matters. A check of the whole history finds a wrong answer only when the run has ended, but
 * nothing after that answer can have caused it.
 */
const lastOf = (prepared: Prepared, { trace, violation }: TracedRun): EventId => {
  const marked = Math.max(...violation.events);
  const isAnswer = trace.events.some(({ id, kind }) => id === marked && kind === "answer");
  return isAnswer && propertyOf(prepared, violation.property)?.end !== undefined ? marked : violation.event;
};

/** Collects the states of a run, which `repeat` runs again with a trace. `beat` is called after each step. */
export const observeRepeated = (
  prepared: Prepared,
  run: TracedRun,
  repeat: (afterStep: AfterStep) => RunResult,
  beat: () => void = () => undefined,
): RunToDraw => {
  const { trace, slice, violation } = run;
  const property = propertyOf(prepared, violation.property) as Property | undefined;
  const { kind, port } = property ?? {};
  const last = lastOf(prepared, run);
  const states = new StateLog(trace, linksOf(trace, port), last, violation.events, prepared.scenario.views);
  const shown = withoutGrader(prepared.setup);
  const afterStep: AfterStep = (event, node, contents) => {
    beat();
    const modules = contents.instances.flatMap(({ path, state, dropped }) => (dropped ? [] : [[path, state] as const]));
    states.record(
      event,
      node,
      shown(node, { states: modules, disk: contents.disk }),
      timersOf(node, contents, trace.events),
    );
  };
  const again = repeat(afterStep);
  // A protocol that is not deterministic runs differently now, and its states would belong to other rows.
  const isSame = trace.events.every(({ id, at }) => id > last || again.trace!.events[id]?.at === at);
  const { clause, events } = violation;
  return {
    trace,
    slice,
    clause,
    events,
    kind,
    port,
    invariant: predicateOf(property ?? {}),
    last,
    pending: kind === "liveness" ? pendingRequest(property!, trace, clause, beat) : undefined,
    beat,
    ...(isSame && { states, views: prepared.scenario.views }),
  };
};

/** Repeats a run from its source to collect its states. `options` are those of the run. */
export const observeSimulated = (
  prepared: Prepared,
  run: TracedRun & { readonly source: RunSource },
  { laws, cover, eventsMax }: RunOptions = {},
  beat?: () => void,
): RunToDraw => {
  const { property, clause, events } = run.violation;
  if (blackBoxesOf(prepared.setup)) return { trace: run.trace, slice: run.slice, clause, events, isStory: true };
  const repeat = (afterStep: AfterStep): RunResult =>
    runOnce(prepared, run.source, {
      ...(laws && { laws }),
      ...(cover && { cover }),
      ...(eventsMax !== undefined && { eventsMax }),
      trace: true,
      stopAtViolation: property === "" ? true : property,
      whenOwed: () => "broken",
      afterStep,
    });
  return observeRepeated(prepared, run, repeat, beat);
};

/** Draws a shrunk run with its states. */
export const drawCounterexample = (
  prepared: Prepared,
  counterexample: Counterexample,
  drawing: Drawing,
  options?: RunOptions,
  beat?: () => void,
): string =>
  drawViolation(
    observeSimulated(prepared, { ...counterexample, trace: counterexample.result.trace! }, options, beat),
    drawing,
  );

/** A run that an exhaustive search found. */
export const observeExplored = (prepared: Prepared, run: ExploredRun): RunToDraw => {
  const { trace, slice, clause, faulty, loop } = run;
  const property = propertyOf(prepared, run.property);
  const port = property?.port;
  const states = new StateLog(trace, linksOf(trace, port), Number.POSITIVE_INFINITY, faulty, prepared.scenario.views);
  const shown = withoutGrader(prepared.setup);
  for (const step of run.states ?? []) states.record(step.event, step.node, shown(step.node, step));
  const declared = prepared.scenario.views;
  // An exhaustive search has no clock, so it can't tell how far a timer has run.
  const views: RunToDraw["views"] =
    declared && ((snapshot) => declared(snapshot).filter(({ kind }) => kind !== "bars"));
  return { trace, slice, clause, events: faulty, loop, port, invariant: predicateOf(property ?? {}), states, views };
};
