/* The checker decides. A lesson only says what it expects, and fails if it is wrong. */
import { UsageError } from "../simulate/index.ts";
import type { LessonProperty, LessonStep, Verdict } from "./lesson.ts";
import type { Progress } from "./make-moves.ts";

/** Whether the run could go on by itself. Under a crash-recovery model, a process that is down may restart. */
const canContinue = ({ run }: Progress): boolean =>
  run.pending.some(({ item }) => (item.kind === "message" ? run.snapshot.isUp(item.to) : item.kind !== "heal"));

/** What the checker says about a property after the run so far. Undefined if it has had no case to check. */
export const verdictOf = ({ id, name }: LessonProperty, progress: Progress): Verdict | undefined => {
  const { prepared, run } = progress;
  const { properties } = prepared.setup;
  if (!properties.some((one) => one.id === id))
    throw new UsageError(`the scenario has no property ${id}, only ${properties.map((one) => one.id).join(", ")}`);
  if (run.result.violations.some(({ property }) => property === id))
    return { outcome: "violated", sentence: `The checker found a violation of “${name}”.` };
  if (run.result.overdue.some(({ property }) => property === id)) return undefined;
  if (run.outstanding().some(({ property }) => property === id))
    return canContinue(progress)
      ? { outcome: "pending", sentence: `The checker is still waiting for “${name}”.` }
      : { outcome: "violated", sentence: `No message or timer is left, so this run never achieves “${name}”.` };
  if ((run.result.exercised.get(id) ?? 0) === 0) return undefined;
  const isSafety = properties.some((one) => one.id === id && one.kind === "safety");
  const sentence = isSafety
    ? `In this run the checker found no violation of “${name}”.`
    : `In this run, “${name}” has come true.`;
  return { outcome: "holds", sentence };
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
  progress: Progress,
): Verdict | undefined => {
  const verdict = verdictOf(property, progress);
  const isViolated = progress.run.result.violations.some((one) => one.property === property.id);
  if (expected === undefined && !isViolated) return undefined;
  if (verdict === undefined && expected !== "violated")
    throw new UsageError(`${property.id} was never checked up to here: remove the step's verdict`);
  if (verdict?.outcome === expected) return verdict;
  const actual =
    verdict === undefined
      ? "is not violated"
      : { holds: "holds", violated: "is violated", pending: "is pending" }[verdict.outcome];
  throw new UsageError(`${property.id} ${actual} here: correct the step's verdict`);
};
