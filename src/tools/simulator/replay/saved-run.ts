import { warnOfUnknownOptions } from "../../../model/arguments/unknown-options.ts";
import { type Decision, type Edit, edited, recording, type SystemModel, seeded } from "../../../model/index.ts";
import type { Parameters } from "../../checkers/index.ts";
import { fromJson, toJson } from "../../trace/index.ts";
import type { Violation } from "../engine/recorder.ts";
import { runInputOf, runWith } from "../engine/run.ts";
import type { RunResult, RunSource } from "../engine/run-input.ts";
import { drawSwarmVariant } from "../engine/swarm.ts";
import { TimedAgenda } from "../engine/timed-agenda.ts";
import { type Prepared, prepare } from "../scenario/prepare.ts";
import type { AnyScenario } from "../scenario/scenario.ts";
import { UsageError } from "../scenario/usage-error.ts";
import type { SavedStep } from "./saved-step.ts";
import { type Caller, recordingSteps } from "./scripted-agenda.ts";
import { namesOf, type RecordedSteps, runSteps } from "./scripted-run.ts";

/** A counterexample stored as named steps. Unlike a replay string, it stays valid when the code changes. */
export interface SavedRun {
  readonly format: "quorate steps 1" | "quorate steps 2";
  readonly scenario: string;
  readonly model: SystemModel;
  readonly parameters: Parameters;
  readonly property: string;
  /** The description of the violation when the run was saved. */
  readonly clause: string;
  readonly steps: readonly SavedStep[];
  /** The random decisions that the violation needs, such as coin flips and the writes that survived a crash. */
  readonly decisions: readonly Edit[];
}

/**
 * Delta debugging: tries to remove chunks of halving size. `tryWithout` returns the list to continue with, or null if
 * the chunk is needed.
 */
const minimize = <T>(all: readonly T[], tryWithout: (fewer: readonly T[]) => readonly T[] | null): readonly T[] => {
  let left = all;
  for (let size = Math.ceil(all.length / 2); size >= 1; size = size === 1 ? 0 : Math.ceil(size / 2))
    for (let end = left.length; end > 0; end -= size)
      left = tryWithout([...left.slice(0, Math.max(0, end - size)), ...left.slice(end)]) ?? left;
  return left;
};

/** Records the steps and the non-zero decisions of a seeded run. */
export const stepsOf = (
  prepared: Prepared,
  source: Extract<RunSource, { kind: "seed" }>,
  stopAtViolation: boolean | string = true,
): RecordedSteps => {
  const steps: SavedStep[] = [];
  const decisions: Decision[] = [];
  const callers = new Map<SavedStep, Caller>();
  const choices = recording(edited(seeded(source.seed), source.edits), decisions);
  runWith(prepared, source, choices, {
    agenda: recordingSteps(new TimedAgenda(), namesOf(prepared), steps, callers),
    stopAtViolation,
  });
  const drawn = decisions.filter(({ value, alternatives }) => value !== 0 && alternatives > 1);
  return { steps, callers, decisions: drawn.map(({ name, which, count, value }) => ({ name, which, count, value })) };
};

/**
 * Converts a run that violates a safety property to a minimized list of steps. Throws UsageError for a run from an
 * exhaustive search, and if the steps do not reproduce the violation, as with liveness properties.
 */
export const saveRun = (prepared: Prepared, source: RunSource, property: string): SavedRun => {
  if (source.kind !== "seed")
    throw new UsageError("a run from an exhaustive search cannot be saved as steps; search with random seeds");
  const { processes } = drawSwarmVariant(
    runInputOf(prepared, source, edited(seeded(source.seed), source.edits), {}),
  ).setup;
  if (processes.length > prepared.setup.processes.length)
    throw new UsageError(
      "a run whose swarm drew more processes than the setup has cannot be saved as steps: keep its replay string",
    );
  const violationOf = ({ violations }: RunResult): Violation | undefined =>
    violations.find((violation) => violation.property === property);
  const run = (recorded: RecordedSteps, skips: boolean) =>
    runSteps(prepared, recorded, skips, { stopAtViolation: property });
  const drawn = stepsOf(prepared, source, property);
  // The disk of a harsh run may be faster than the disk in the replay of its steps, so a sync may not have completed
  // when its step comes up. As a fallback, drop the decisions on sync times, which gives every sync its shortest
  // duration.
  const quickSyncs = { ...drawn, decisions: drawn.decisions.filter(({ name }) => name !== "sync") };
  const all = [drawn, quickSyncs].find((recorded) => violationOf(run(recorded, true).result) !== undefined);
  if (all === undefined)
    throw new UsageError(`the violation of ${property} cannot be saved as steps: keep its replay string`);
  const steps = (decisions: readonly Edit[], from: readonly SavedStep[]): readonly SavedStep[] =>
    minimize(from, (fewer) => {
      const { result, taken } = run({ ...all, steps: fewer, decisions }, true);
      return violationOf(result) === undefined ? null : taken;
    });
  const minimal = steps(all.decisions, run(all, true).taken);
  const decisions = minimize(all.decisions, (fewer) =>
    violationOf(run({ ...all, steps: minimal, decisions: fewer }, true).result) === undefined ? null : fewer,
  );
  const saved = { steps: steps(decisions, minimal), decisions };
  const { clause } = violationOf(run(saved, false).result)!;
  const { scenario, model, parameters } = prepared;
  return { format: "quorate steps 2", scenario: scenario.id, model, parameters, property, clause, ...saved };
};

/** Renames the scenario's processes to the names that the given format uses. */
const withFormatNames = (prepared: Prepared, format: SavedRun["format"]): Prepared => {
  if (format === "quorate steps 2") return prepared;
  const processes = prepared.setup.processes.map((one) => ({ ...one, name: one.nameInSteps1 ?? one.name }));
  return { ...prepared, setup: { ...prepared.setup, processes } };
};

/** Formats a saved run as JSON, with one step per line. */
export const writeSavedRun = ({ steps, decisions, ...head }: SavedRun): string => {
  const lines = (all: readonly unknown[]): string =>
    all.map((one) => `\n    ${JSON.stringify(toJson(one, ""))}`).join();
  const { format, ...more } = head;
  const fields = Object.entries({ format, ...more }).map(([name, value]) => `  "${name}": ${JSON.stringify(value)},\n`);
  return `{\n${fields.join("")}  "steps": [${lines(steps)}\n  ],\n  "decisions": [${lines(decisions)}\n  ]\n}\n`;
};

/**
 * Replays a saved run and returns its safety violations: none once the bug is fixed. If a step is no longer possible,
 * it throws StepError, or skips the step if `skips` is set.
 */
export const runSaved = (
  scenario: AnyScenario,
  text: string,
  options: { readonly skips?: boolean } = {},
): readonly Violation[] => {
  warnOfUnknownOptions("runSaved", options, { skips: true });
  const { skips = false } = options;
  const saved = JSON.parse(text) as SavedRun;
  if (saved.format !== "quorate steps 1" && saved.format !== "quorate steps 2")
    throw new UsageError("this is not a run that `quorate run --save-test` saved");
  const steps = fromJson(saved.steps, "steps") as readonly SavedStep[];
  const decisions = fromJson(saved.decisions, "decisions") as readonly Edit[];
  const prepared = withFormatNames(prepare(scenario, saved.parameters, saved.model), saved.format);
  const early = runSteps(prepared, { steps, decisions }, skips).result.violations;
  // A violation of another property may have stopped the run early. If there is any violation, run again and stop only
  // when the saved property is violated.
  const violations =
    early.length === 0
      ? early
      : runSteps(prepared, { steps, decisions }, true, { stopAtViolation: saved.property }).result.violations;
  // The steps stop in the middle of a run, so pending obligations are not violations.
  const isLiveness = (id: string): boolean =>
    prepared.setup.properties.some((property) => property.id === id && property.kind === "liveness");
  return violations.filter(({ property }) => !isLiveness(property));
};
