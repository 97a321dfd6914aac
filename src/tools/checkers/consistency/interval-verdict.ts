import type { Operation } from "../history.ts";

/** The operations that violate an interval check, and a description. */
export interface IntervalCulprit<Input, Output> {
  readonly operations: readonly Operation<Input, Output>[];
  readonly sentence: string;
}

/** The verdict of an interval check. `exercised` is the number of reads checked. */
export type IntervalVerdict<Input, Output> =
  | { readonly verdict: "holds"; readonly exercised: number }
  | {
      readonly verdict: "violated";
      readonly exercised: number;
      readonly culprit: IntervalCulprit<Input, Output>;
    }
  | { readonly verdict: "unknown"; readonly exercised: number; readonly reason: string };

/** Options common to the interval checks. */
export interface IntervalOptions<Input, Output> {
  /**
   * Whether a read must reflect every update acknowledged before its invocation. Default: true for all reads. For an
   * eventually consistent type, return true only for reads after convergence. Other reads may be stale, but must not
   * reflect updates that were never invoked.
   */
  isSettled?(read: Operation<Input, Output>): boolean;
}

export const noViolation = <Input, Output>(exercised: number): IntervalVerdict<Input, Output> =>
  exercised > 0
    ? { verdict: "holds", exercised }
    : { verdict: "unknown", exercised, reason: "never exercised: no read has a known result" };
