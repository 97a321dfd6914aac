/*
 * Verdicts come from the checker. A lesson only states which verdict it expects, and fails if the checker disagrees.
 */
import type { NodeId } from "../../model/index.ts";
import { UsageError } from "../simulator/index.ts";
import type { LessonStep } from "./lesson.ts";
import type { Progress } from "./make-moves.ts";
import { runScript, type ScriptedRun } from "./run-script.ts";
import type { LessonProperty, Verdict } from "./verdict.ts";

/** Whether the run could go on by itself. Under a crash-recovery model, a process that is down may restart. */
const canContinue = ({ run }: Progress): boolean =>
  run.pending.some(({ item }) => (item.kind === "message" ? run.snapshot.isUp(item.to) : item.kind !== "heal"));

const isPendingIn = (run: ScriptedRun, id: string, correct?: readonly NodeId[]): boolean =>
  run.outstanding(correct).some(({ property }) => property === id);

const casesIn = ({ result }: ScriptedRun, id: string): number => result.exercised.get(id) ?? 0;

/** The run just before and just after a crash, and just after the restart of that process, if any. */
interface AroundCrash {
  readonly before: ScriptedRun;
  readonly after: ScriptedRun;
  readonly restarted: ScriptedRun | undefined;
}

const aroundCrashes = ({ prepared, run: { script, snapshot } }: Progress): readonly AroundCrash[] => {
  const upTo = (steps: number): ScriptedRun => runScript(prepared, { ...script, steps: script.steps.slice(0, steps) });
  return script.steps.flatMap((step, at) => {
    if (step.step !== "fault" || step.fault.kind !== "crash") return [];
    const process = snapshot.names[step.fault.node];
    const restart = script.steps.findIndex(
      (one, later) => later > at && one.step === "recover" && one.process === process,
    );
    return { before: upTo(at), after: upTo(at + 1), restarted: restart < 0 ? undefined : upTo(restart + 1) };
  });
};

/**
 * The verdict on a liveness property. A crash can cancel an obligation without meeting it, so the result is undefined
 * if the property may hold only because of a crash.
 */
const livenessVerdict = ({ id, name }: LessonProperty, progress: Progress): Verdict | undefined => {
  const { prepared, run } = progress;
  const pending: Verdict = { outcome: "pending", sentence: `This run is still waiting for “${name}”.` };
  if (isPendingIn(run, id))
    return canContinue(progress)
      ? pending
      : {
          outcome: "violated",
          sentence: `No message or timer is left, so by itself this run never achieves “${name}”.`,
        };
  const crashes = aroundCrashes(progress);
  // Some properties have a case to check only once a process has crashed, such as the completeness of a failure
  // detector.
  const isAboutCrashes = crashes.some(({ before, after }) => casesIn(after, id) > casesIn(before, id));
  if (!isAboutCrashes && isPendingIn(run, id, [...run.snapshot.names.keys()]))
    return prepared.model.nodes === "crash-recovery" ? pending : undefined;
  // If the obligation is pending again after the restart, the crash only suspended it and did not cancel it.
  const isCancelled = crashes.some(
    ({ before, after, restarted = after }) =>
      isPendingIn(before, id) && !isPendingIn(after, id) && !isPendingIn(restarted, id),
  );
  if (isCancelled || casesIn(run, id) === 0) return undefined;
  return { outcome: "holds", sentence: `So far, this run satisfies “${name}”.` };
};

const isViolatedIn = ({ run }: Progress, id: string): boolean =>
  run.result.violations.some(({ property }) => property === id);

const kindOf = ({ id }: LessonProperty, { prepared: { setup } }: Progress): string => {
  const kind = setup.properties.find((one) => one.id === id)?.kind;
  if (kind !== undefined) return kind;
  throw new UsageError(`the scenario has no property ${id}, only ${setup.properties.map((one) => one.id).join(", ")}`);
};

/** What the checker says about a property after the run so far. Undefined if it has had no case to check. */
export const verdictOf = (property: LessonProperty, progress: Progress): Verdict | undefined => {
  const { id, name } = property;
  const { overdue, exercised } = progress.run.result;
  const kind = kindOf(property, progress);
  if (isViolatedIn(progress, id)) return { outcome: "violated", sentence: `This run violates “${name}”.` };
  if (overdue.some((one) => one.property === id)) return undefined;
  if (kind === "liveness") return livenessVerdict(property, progress);
  if ((exercised.get(id) ?? 0) === 0) return undefined;
  return { outcome: "holds", sentence: `So far, this run satisfies “${name}”.` };
};

/**
 * Throws if the run violates any property. A deliberately broken run may violate other properties before it violates
 * the lesson's property, so its steps are not checked unless they expect `holds`.
 */
export const refuseViolations = ({ run }: Progress): void => {
  const [first] = run.result.violations;
  if (first !== undefined) throw new UsageError(`the run violates ${first.property}: ${first.clause}`);
};

/** The verdict that a step shows. Throws `UsageError` unless it is the expected one. */
export const judgeStep = (
  property: LessonProperty,
  { verdict: expected }: LessonStep,
  progress: Progress,
): Verdict | undefined => {
  // A misspelt property is refused even in a lesson that shows no verdict.
  kindOf(property, progress);
  if (expected === undefined && !isViolatedIn(progress, property.id)) return undefined;
  const verdict = verdictOf(property, progress);
  if (verdict === undefined && expected !== "violated") {
    const cause =
      casesIn(progress.run, property.id) === 0
        ? "was never checked up to here"
        : "may hold only because of a crash, or is too hard to decide";
    throw new UsageError(`${property.id} ${cause}: remove the step's verdict`);
  }
  if (verdict?.outcome === expected) return verdict;
  const actual =
    verdict === undefined
      ? "is not violated"
      : { holds: "holds", violated: "is violated", pending: "is pending" }[verdict.outcome];
  throw new UsageError(`${property.id} ${actual} here: correct the step's verdict`);
};
