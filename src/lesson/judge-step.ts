/* The checker decides. A lesson only says what it expects, and fails if it is wrong. */
import { UsageError } from "../simulate/index.ts";
import type { LessonProperty, LessonStep, Verdict } from "./lesson.ts";
import type { Progress } from "./make-moves.ts";
import { runScript } from "./run-script.ts";

/** Whether the run could go on by itself. Under a crash-recovery model, a process that is down may restart. */
const canContinue = ({ run }: Progress): boolean =>
  run.pending.some(({ item }) => (item.kind === "message" ? run.snapshot.isUp(item.to) : item.kind !== "heal"));

/** Whether a crash is what gives the property a case to check, as for the completeness of a failure detector. */
const isAboutCrashes = (id: string, { prepared, run: { script } }: Progress): boolean => {
  const casesAfter = (steps: number): number =>
    runScript(prepared, { ...script, steps: script.steps.slice(0, steps) }).result.exercised.get(id) ?? 0;
  return script.steps.some(
    (step, at) => step.step === "fault" && step.fault.kind === "crash" && casesAfter(at + 1) > casesAfter(at),
  );
};

/** A crash can cancel an obligation without meeting it. Undefined if the property holds only for that reason. */
const livenessVerdict = ({ id, name }: LessonProperty, progress: Progress): Verdict | undefined => {
  const { prepared, run } = progress;
  const nodes = [...run.snapshot.names.keys()];
  const isPending = (correct?: readonly number[]): boolean =>
    run.outstanding(correct).some(({ property }) => property === id);
  const pending: Verdict = { outcome: "pending", sentence: `The checker is still waiting for “${name}”.` };
  if (isPending())
    return canContinue(progress)
      ? pending
      : { outcome: "violated", sentence: `No message or timer is left, so this run never achieves “${name}”.` };
  if (isPending(nodes) && !isAboutCrashes(id, progress))
    return prepared.model.nodes === "crash-recovery" ? pending : undefined;
  if ((run.result.exercised.get(id) ?? 0) === 0) return undefined;
  const hasCrash = run.snapshot.events.some(({ kind }) => kind === "crash");
  const caveat = hasCrash ? " A process that crashes is released from its obligations." : "";
  return { outcome: "holds", sentence: `So far, this run satisfies “${name}”.${caveat}` };
};

const isViolatedIn = ({ run }: Progress, id: string): boolean =>
  run.result.violations.some(({ property }) => property === id);

/** What the checker says about a property after the run so far. Undefined if it has had no case to check. */
export const verdictOf = (property: LessonProperty, progress: Progress): Verdict | undefined => {
  const { id, name } = property;
  const { properties } = progress.prepared.setup;
  const { overdue, exercised } = progress.run.result;
  const kind = properties.find((one) => one.id === id)?.kind;
  if (kind === undefined)
    throw new UsageError(`the scenario has no property ${id}, only ${properties.map((one) => one.id).join(", ")}`);
  if (isViolatedIn(progress, id))
    return { outcome: "violated", sentence: `The checker found a violation of “${name}”.` };
  if (overdue.some((one) => one.property === id)) return undefined;
  if (kind === "liveness") return livenessVerdict(property, progress);
  if ((exercised.get(id) ?? 0) === 0) return undefined;
  return { outcome: "holds", sentence: `In this run the checker found no violation of “${name}”.` };
};

/** Only a broken run may violate other properties on the way to the lesson's. */
export const refuseViolations = ({ run }: Progress): void => {
  const [first] = run.result.violations;
  if (first !== undefined) throw new UsageError(`the run violates ${first.property}: ${first.clause}`);
};

/** The verdict that a step shows. Throws `UsageError` unless it is the expected one. */
export const judgeStep = (
  property: LessonProperty,
  { verdict: expected }: LessonStep,
  before: Progress,
  progress: Progress,
): Verdict | undefined => {
  const verdict = verdictOf(property, progress);
  if (expected === undefined && !isViolatedIn(progress, property.id)) return undefined;
  if (verdict === undefined && expected !== "violated")
    throw new UsageError(
      `${property.id} was never checked up to here, or demands nothing after a crash: remove the step's verdict`,
    );
  if (expected === "violated" && isViolatedIn(before, property.id))
    return { outcome: expected, sentence: `An earlier step of this run has violated “${property.name}”.` };
  if (verdict?.outcome === expected) return verdict;
  const actual =
    verdict === undefined
      ? "is not violated"
      : { holds: "holds", violated: "is violated", pending: "is pending" }[verdict.outcome];
  throw new UsageError(`${property.id} ${actual} here: correct the step's verdict`);
};
