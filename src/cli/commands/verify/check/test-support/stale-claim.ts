/*
 * Decides whether an answer is "possible after X, but not after Y". It uses a reference object, whose states are always
 * known, and shares no code with the checkers.
 */

import { textOf } from "./oracles.ts";
import type { Call, ReferenceObject } from "./reference-objects.ts";

export interface StaleClaim {
  readonly misfit: Call;
  /** Undefined for "possible initially". */
  readonly source: Call | undefined;
  readonly replacer: Call;
}

/** Whether some legal order of the calls before the misfit allows it right after `source`, and never from `replacer` on. */
export const isStale = (object: ReferenceObject, history: readonly Call[], claim: StaleClaim): boolean => {
  const { misfit, source, replacer } = claim;
  const statesAfter = (state: unknown, call: Call): readonly unknown[] =>
    object
      .run(state as never, call, call.process)
      .filter(([, answer]) => call.outcome === "info" || textOf(answer) === textOf(call.answer))
      .map(([after]) => after);
  const isPossible = (state: unknown): boolean => statesAfter(state, misfit).length > 0;
  const failed = new Set<string>();
  const search = (state: unknown, left: readonly Call[]): boolean => {
    const isReplaced = !left.includes(replacer);
    if (isReplaced && (isPossible(state) || left.includes(source!))) return false;
    if (isReplaced && left.every(({ outcome, end }) => outcome === "info" || end > misfit.end)) return true;
    const place = textOf([state, left.map(({ start }) => start)]);
    if (failed.has(place)) return false;
    failed.add(place);
    return left.some((call) => {
      if (left.some(({ outcome, end }) => outcome === "ok" && end < call.start)) return false;
      const rest = left.filter((other) => other !== call);
      return statesAfter(state, call).some((after) => (call !== source || isPossible(after)) && search(after, rest));
    });
  };
  const called = history.filter(
    (call) => call !== misfit && call.key === misfit.key && call.outcome !== "fail" && call.start < misfit.end,
  );
  return object.starts.some((state) => (source !== undefined || isPossible(state)) && search(state, called));
};
