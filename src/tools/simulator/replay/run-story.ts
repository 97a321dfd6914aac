import type { Trace } from "../../../model/index.ts";
import { countedAs, countedEvents } from "../../trace/index.ts";
import { prepare } from "../scenario/prepare.ts";
import type { AnyScenario } from "../scenario/scenario.ts";
import type { Scene, Story } from "../scenario/story.ts";
import type { SavedStep } from "./saved-step.ts";
import { runSteps } from "./scripted-run.ts";

/** A scene's caption and its range of rows in the diagram; `rows` is null if none of its steps has a row. */
export interface NumberedScene {
  readonly caption: string;
  readonly rows: { readonly first: number; readonly last: number } | null;
}

/** The result of running a story. */
export interface StoryResult {
  readonly title: string;
  readonly scenes: readonly NumberedScene[];
  readonly trace: Trace;
  /** The properties that it violates. */
  readonly violated: readonly string[];
}

/** Whether a step gets a row number. Diagrams number calls, deliveries, timeouts, faults and recoveries. */
const isCounted = (step: SavedStep): boolean =>
  step.step === "fault"
    ? step.fault.kind !== "byzantine"
    : step.step === "call" || step.step === "receive" || step.step === "timer" || step.step === "recover";

/** The reasons for which a `receive` step ends in a drop. */
const dropsOnArrival: readonly (string | undefined)[] = ["node is down", "lost with its sender"];

/**
 * The row number of each numbered step. Messages that are lost when they are sent take up rows too, but are not steps.
 */
const rowsOfSteps = ({ events }: Trace): readonly number[] => {
  let row = 0;
  return events.flatMap((event) => {
    // A late join is a `recover` step that has no row.
    if (countedAs(event) === undefined) return event.kind === "boot" && event.at > 0 ? [row + 1] : [];
    row++;
    return event.kind === "drop" && !dropsOnArrival.includes(event.name) ? [] : [row];
  });
};

const numbered = (scenes: readonly Scene[], trace: Trace): readonly NumberedScene[] => {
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

/** Runs a story. Throws StepError if one of its steps is no longer possible. */
export const runStory = (
  scenario: AnyScenario,
  { title, model, parameters, scenes, decisions = [] }: Story,
  code = "unknown",
): StoryResult => {
  const steps = scenes.flatMap((scene) => scene.steps);
  const prepared = prepare(scenario, parameters, model);
  // A story may demonstrate a violation, so the run must not stop there.
  const { result } = runSteps(prepared, { steps, decisions }, false, { trace: true, code, stopAtViolation: false });
  const trace = result.trace!;
  const violated = result.violations.map(({ property }) => property);
  return { title, scenes: numbered(scenes, trace), trace, violated };
};
