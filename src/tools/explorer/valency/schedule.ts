import type { NodeId } from "../../../model/index.ts";
import type { Configuration, Configurations } from "./configuration.ts";

/**
 * One step of a schedule, encoded as a number: the index of the event among the pending ones, and its random outcome. A
 * negative number is the crash of a process.
 */
export type ScheduleStep = number;

/** The maximum number of pending events that the encoding supports. */
const placesMax = 4_096;

/** The step that takes a pending event. */
export const stepOf = ({ pending }: Configuration, event: number, outcome: number): ScheduleStep =>
  pending.indexOf(event) + placesMax * outcome;

/** The step that crashes a process. */
export const crashOf = (node: NodeId): ScheduleStep => -1 - node;

/** A decoded step and the configuration after it. */
export interface Taken {
  readonly event: number;
  readonly outcome: number;
  readonly node: NodeId;
  readonly after: Configuration;
}

/** Takes a step, or returns null if it is not possible in this configuration. */
export const takeStep = (all: Configurations, before: Configuration, step: ScheduleStep): Taken | null => {
  if (step < 0) {
    const node = -1 - step;
    if (before.locals[node] === undefined || before.crashed.includes(node)) return null;
    return { ...all.crash(before, node), outcome: 0, node };
  }
  const event = before.pending[step % placesMax];
  const outcome = Math.floor(step / placesMax);
  if (event === undefined || outcome >= all.outcomes(before, event)) return null;
  return { event, outcome, node: all.nodeOf(event), after: all.take(before, event, outcome) };
};
