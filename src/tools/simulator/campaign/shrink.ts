import type { RunOptions } from "../engine/run.ts";
import type { RunSource } from "../engine/run-input.ts";
import { isHarshEdit } from "../harsh/harsh-source.ts";
import { scheduleOf } from "../pinned/pinned-schedule.ts";
import type { Prepared } from "../scenario/prepare.ts";
import { type Attempt, attempt, type Counterexample, kindOf, type ShrinkBudget } from "./shrink-attempt.ts";
import { shrinkChoices } from "./shrink-choices.ts";
import { shrinkPinned } from "./shrink-pinned.ts";

export type { Counterexample, ShrinkBudget };

/**
 * A harsh counterexample of at most this many events is shrunk by editing its choices before it is pinned. For short
 * runs, different choices often lead to an entirely different, shorter run, which removing steps cannot find.
 */
const shortEventsMax = 40;

const shorterOf = (one: Counterexample, other: Counterexample | undefined): Counterexample =>
  other !== undefined && other.events < one.events ? other : one;

const shrinkHarsh = (prepared: Prepared, first: Attempt, budget: ShrinkBudget, options: RunOptions): Counterexample => {
  const { counterexample } = first;
  if (counterexample.events > shortEventsMax) {
    const pinned = shrinkPinned(prepared, counterexample, budget, options);
    const isUsable = pinned !== undefined && pinned.events <= counterexample.events;
    return isUsable ? pinned : shrinkChoices(prepared, first, budget, options);
  }
  const edited = shrinkChoices(prepared, first, { ...budget, runsMax: Math.ceil(budget.runsMax / 2) }, options);
  const pinned = shrinkPinned(prepared, edited, { ...budget, runsMax: budget.runsMax - edited.runs }, options);
  return { ...shorterOf(edited, pinned), runs: edited.runs + (pinned?.runs ?? 0) };
};

/**
 * Minimizes a run that violates `property`, by removing calls, faults, messages and timeouts. Returns undefined if the
 * run does not violate the property.
 */
export const shrink = (
  prepared: Prepared,
  source: RunSource,
  property: string,
  budget: ShrinkBudget,
  options: RunOptions = {},
): Counterexample | undefined => {
  const first = attempt(prepared, source, property, options);
  if (first === undefined) return undefined;
  if (scheduleOf(source) !== undefined) {
    const start = { ...first.counterexample, runs: 1 };
    return shorterOf(start, shrinkPinned(prepared, start, budget, options));
  }
  const isHarsh = prepared.dials.knobs === "harsh" && source.kind === "seed" && source.edits.some(isHarshEdit);
  const mayPostpone = prepared.model.timing !== "synchronous" && kindOf(prepared, property) === "safety";
  return (isHarsh && mayPostpone ? shrinkHarsh : shrinkChoices)(prepared, first, budget, options);
};
