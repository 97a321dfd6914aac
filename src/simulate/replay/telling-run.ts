import type { Parameters } from "../../check/index.ts";
import type { Edit, SystemModel, Trace } from "../../model/index.ts";
import { countedAs, countedEvents } from "../../trace/index.ts";
import { prepare } from "../scenario/prepare.ts";
import type { AnyScenario } from "../scenario/scenario.ts";
import type { SavedStep } from "./scripted-agenda.ts";
import { play } from "./scripted-run.ts";

/** Some steps of a telling run, and what a lecturer says to them. */
export interface Scene {
  readonly caption: string;
  readonly steps: readonly SavedStep[];
}

/**
 * A short run that shows what a scenario is about, step by step. A message that no step receives is lost. What
 * `quorate run --save-test` writes has the same steps.
 */
export interface TellingRun {
  /** Names it on the command line, where a scenario has several: `split-vote`. */
  readonly name?: string;
  readonly title: string;
  /** Where the story needs another model than the claimed one. */
  readonly model?: Partial<SystemModel>;
  readonly parameters?: Parameters;
  readonly scenes: readonly Scene[];
  /** What is drawn in it, such as the lies of a traitor; harmless when absent. */
  readonly decisions?: readonly Edit[];
}

/** A scene with the numbers that its steps have in the diagram; null where none of them is counted. */
export interface ToldScene {
  readonly caption: string;
  readonly rows: { readonly first: number; readonly last: number } | null;
}

/** A telling run as it went. */
export interface ToldRun {
  readonly title: string;
  readonly scenes: readonly ToldScene[];
  readonly trace: Trace;
  /** The properties that it violates. */
  readonly violated: readonly string[];
}

/** Diagrams number what comes from outside a process: calls, messages, timeouts, faults. */
const isCounted = (step: SavedStep): boolean =>
  step.step === "fault"
    ? step.fault.kind !== "byzantine"
    : step.step === "call" || step.step === "receive" || step.step === "timer" || step.step === "recover";

/** The rows of the steps in the diagram. A message that is lost has a row too, after that of the step that sent it. */
const rowsOfSteps = ({ events }: Trace): readonly number[] => {
  let row = 0;
  return events.flatMap((event) => {
    // A late start is a `recover` step without a row of its own.
    if (countedAs(event) === undefined) return event.kind === "boot" && event.at > 0 ? [row + 1] : [];
    row++;
    return event.kind === "drop" ? [] : [row];
  });
};

const numbered = (scenes: readonly Scene[], trace: Trace): readonly ToldScene[] => {
  const rows = rowsOfSteps(trace);
  const end = countedEvents(trace.events) + 1;
  let taken = 0;
  return scenes.map(({ caption, steps }) => {
    const first = rows[taken] ?? end;
    taken += steps.filter(isCounted).length;
    const last = (rows[taken] ?? end) - 1;
    return { caption, rows: last < first ? null : { first, last } };
  });
};

/** Runs the telling run of a scenario. Throws StepError where the protocol has no place for a step any more. */
export const tellRun = (
  scenario: AnyScenario,
  { title, model, parameters, scenes, decisions = [] }: TellingRun,
  code = "unknown",
): ToldRun => {
  const steps = scenes.flatMap((scene) => scene.steps);
  const prepared = prepare(scenario, parameters, model);
  // What the story shows may break a property: it goes on all the same.
  const { result } = play(prepared, { steps, decisions }, false, { trace: true, code, stopAtViolation: false });
  const trace = result.trace!;
  const violated = result.violations.map(({ property }) => property);
  return { title, scenes: numbered(scenes, trace), trace, violated };
};
