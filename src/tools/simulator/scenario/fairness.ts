import type { Edit } from "../../../model/index.ts";
import type { RunResult } from "../engine/run-input.ts";
import type { Prepared } from "./prepare.ts";

/**
 * Turns the liveness violations of an unfair run into undecided results. The shrinker postpones timers and messages
 * indefinitely, which is valid up to a safety violation. If the run is then changed so that it continues, those events
 * never happen, which the system model does not allow.
 */
export const withoutUnfairVerdicts = (
  { setup, model }: Prepared,
  edits: readonly Edit[],
  result: RunResult,
): RunResult => {
  const isReliable = (link: number): boolean =>
    model.network === "reliable" || link % (setup.processes.length + 1) === 0;
  const isUnfair = ({ name, which, value }: Edit): boolean =>
    value === 1 && (name === "timer never" || (name === "never" && isReliable(which)));
  if (!edits.some(isUnfair)) return result;
  const liveness = setup.properties.flatMap(({ id, kind }) => (kind === "liveness" ? [id] : []));
  return {
    ...result,
    judged: false,
    overdue: [...result.overdue, ...result.violations.filter(({ property }) => liveness.includes(property))],
    violations: result.violations.filter(({ property }) => !liveness.includes(property)),
  };
};
