// A run that violates a liveness property ends with steps that repeat until the liveness timeout.

import { repetitionsIn } from "../../trace/view/fold-rows.ts";
import { type Focus, hasEffect, isPointedAt, sortOf } from "./choose-steps.ts";
import type { Step } from "./run-steps.ts";

/** A shorter end of a run is drawn whole. */
const tailMin = 40;
const turnMax = 12;

/** A run whose end repeats. */
export interface SteadyState {
  /** The steps up to the last one that did something new. */
  readonly head: readonly Step[];
  /** The first later step of each sort that recurs in the last two thirds of the wait. */
  readonly turn: readonly Step[];
}

/** Undefined unless the run has a long end in which nothing new happens. */
export const steadyStateOf = (steps: readonly Step[], focus: Focus): SteadyState | undefined => {
  const { view } = focus;
  const marks = steps.findLastIndex((step) => isPointedAt(step, focus));
  const fromMs = steps[marks]?.event.at ?? 0;
  const untilMs = view.events.at(-1)?.at ?? 0;
  const sorts = new Map(steps.slice(marks + 1).map((step) => [step, sortOf(step, focus)]));
  const late = [...sorts.keys()].filter(({ event }) => event.at >= fromMs + (untilMs - fromMs) / 3);
  const recurring = new Set([...repetitionsIn(late, (step) => sorts.get(step)!).keys()].map((step) => sorts.get(step)));
  const recurs = (step: Step): boolean => recurring.has(sorts.get(step));
  const isNews = (step: Step, at: number): boolean =>
    at <= marks || (!step.isOfLinks && hasEffect(step) && !recurs(step));
  const from = steps.findLastIndex(isNews) + 1;
  if (steps.length - from < tailMin) return undefined;
  const tells = (step: Step): boolean =>
    !step.isOfLinks && (hasEffect(step) || step.event.kind === "deliver" || step.sends.length > 0);
  const firsts = new Map<string, Step>();
  for (const step of steps.slice(from))
    if (recurs(step) && tells(step) && !firsts.has(sorts.get(step)!)) firsts.set(sorts.get(step)!, step);
  return { head: steps.slice(0, from), turn: [...firsts.values()].slice(0, turnMax) };
};
