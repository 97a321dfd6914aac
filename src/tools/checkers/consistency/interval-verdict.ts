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

export const noViolation = <Input, Output>(exercised: number): IntervalVerdict<Input, Output> =>
  exercised > 0
    ? { verdict: "holds", exercised }
    : { verdict: "unknown", exercised, reason: "never exercised: no read has a known result" };
