// Divides the budget for shrinking among the violations of a campaign.

import type { AfterStep } from "../engine/run-input.ts";
import type { Prepared } from "../scenario/prepare.ts";
import type { CampaignOptions } from "./campaign-options.ts";
import type { ViolatingRun } from "./campaign-totals.ts";
import { type Counterexample, shrink } from "./shrink.ts";
import { kindOf, attempt as runAttempt, sizeOf } from "./shrink-attempt.ts";
import { shrinkLiveness } from "./shrink-choices.ts";

const shrinkRunsDefault = 2_000;
/** A liveness violation is costly to confirm if the steps for shrinking are fewer than this many times its events. */
const costlyRunsMax = 128;

/**
 * Shrinks several runs that violate a property, and yields each improved result. The starting runs share the first half
 * of the property's budget. The second half is spent on shrinking the best result further.
 */
function* shrinkBest(
  prepared: Prepared,
  property: string,
  starts: readonly ViolatingRun[],
  options: CampaignOptions,
  isPast: (share: number) => boolean,
): Generator<Counterexample> {
  const { shrinkRunsMax = shrinkRunsDefault, shrinkStepsMax = Number.POSITIVE_INFINITY, shrinkProgress } = options;
  let shortest = Number.POSITIVE_INFINITY;
  const progress = (events: number): void => {
    shortest = Math.min(shortest, events);
    shrinkProgress?.(property, shortest);
  };
  const budgetOf = (runsShare: number, timeShare: number) => ({
    runsMax: Math.ceil(shrinkRunsMax * runsShare),
    expired: () => isPast(timeShare),
    progress,
  });
  const attempt = ({ source }: Pick<ViolatingRun, "source">, runsShare: number, timeShare: number) =>
    shrink(prepared, source, property, budgetOf(runsShare, timeShare), options);
  // Every further start would have to be confirmed twice, in a run that is eight times as long.
  const isCostly = kindOf(prepared, property) === "liveness" && starts[0]!.events * costlyRunsMax > shrinkStepsMax;
  const only = isCostly ? runAttempt(prepared, starts[0]!.source, property, options) : undefined;
  if (only !== undefined) return yield shrinkLiveness(prepared, only, budgetOf(1, 1), options, true);
  // Try the shortest runs first. For a liveness property keep the original order, because only the first run's
  // violation is confirmed.
  const inOrder = kindOf(prepared, property) === "safety" ? starts.toSorted((a, b) => a.events - b.events) : starts;
  let best: { readonly reached: Counterexample; readonly at: number } | undefined;
  for (const start of inOrder) {
    // Stop when the budget is spent, because each starting run costs one traced run even if its budget is 0.
    if (best !== undefined && isPast(0.5)) break;
    const reached = attempt(start, 0.5 / starts.length, 0.5);
    if (reached === undefined) continue;
    const at = starts.indexOf(start);
    if (best !== undefined && (sizeOf(reached) - sizeOf(best.reached) || at - best.at) > 0) continue;
    best = { reached, at };
    yield reached;
  }
  const last = best === undefined || isPast(1) ? undefined : attempt(best.reached, 0.5, 1);
  if (last !== undefined) yield last;
}

/**
 * Orders the violated properties for shrinking: safety before liveness, and then by shortest violating run. The earlier
 * ones are the most likely to become short enough to read.
 */
const mostPromisingFirst = (
  prepared: Prepared,
  violatingRuns: ReadonlyMap<string, readonly ViolatingRun[]>,
): readonly (readonly [string, readonly ViolatingRun[]])[] => {
  const rankOf = (property: string): number => (kindOf(prepared, property) === "safety" ? 0 : 1);
  const lengthOf = (starts: readonly ViolatingRun[]): number => Math.min(...starts.map(({ events }) => events));
  return [...violatingRuns].sort(
    ([one, ones], [other, others]) => rankOf(one) - rankOf(other) || lengthOf(ones) - lengthOf(others),
  );
};

/**
 * Shrinks the violations of each property, and returns the shortest counterexample of each. Steps and time that one
 * property does not use go to the next. Whenever a counterexample improves, `onBetter` receives the current ones of all
 * properties.
 */
export const shrinkViolations = (
  prepared: Prepared,
  violatingRuns: ReadonlyMap<string, readonly ViolatingRun[]>,
  options: CampaignOptions,
  onBetter?: (counterexamples: ReadonlyMap<string, Counterexample>) => void,
): ReadonlyMap<string, Counterexample> => {
  const { shrinkExpired: expired = options.expired, shrinkStepsMax = Number.POSITIVE_INFINITY } = options;
  const shortest = new Map<string, Counterexample>();
  let steps = 0;
  const afterStep: AfterStep = (event, node, contents) => {
    steps++;
    options.afterStep?.(event, node, contents);
  };
  for (const [at, [property, starts]] of mostPromisingFirst(prepared, violatingRuns).entries()) {
    const ofAll = (share: number): number => (at + share) / violatingRuns.size;
    const hasNoSteps = (share: number): boolean => steps >= ofAll(share) * shrinkStepsMax;
    // The steps come first: the caller takes a true result of `expired` to mean that the time limit ended the work.
    const isPast = (share: number): boolean => hasNoSteps(share) || expired?.(ofAll(share)) === true;
    for (const better of shrinkBest(prepared, property, starts, { ...options, afterStep }, isPast)) {
      shortest.set(property, better);
      onBetter?.(shortest);
    }
    const best = shortest.get(property);
    if (best !== undefined && hasNoSteps(1)) shortest.set(property, { ...best, reachedStepsMax: true });
  }
  const found = [...violatingRuns.keys()];
  return new Map([...shortest].sort(([one], [other]) => found.indexOf(one) - found.indexOf(other)));
};
