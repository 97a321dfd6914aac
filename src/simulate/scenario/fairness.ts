import type { Edit } from "../../model/index.ts";
import type { RunResult } from "../engine/run-input.ts";
import type { Prepared } from "./prepare.ts";

/**
 * A minimized run puts timers and messages off until after its violation. If it is changed so that it goes on, they
 * never come, which no system model allows. Such a run says nothing about liveness.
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
