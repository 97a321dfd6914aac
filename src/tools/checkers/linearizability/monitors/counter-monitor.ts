import type { Deadline } from "../../deadline.ts";
import { never } from "../../endpoint-order.ts";
import type { CounterInput } from "../../specifications/collection-operations.ts";
import { CounterWalk, type ObservedCounter } from "./counter-walk.ts";
import {
  contradiction,
  type Monitor,
  type MonitorVerdict,
  type SequentialObject,
  undecided,
  withFree,
} from "./monitor.ts";

/** Whether the monitor applies: all amounts are integers, and no addition returns a value. */
const isSupported = ({ inputs, outputs }: ObservedCounter, initial: number): boolean =>
  Number.isSafeInteger(initial) &&
  inputs.every(
    (input, at) => input.kind === "read" || (Number.isSafeInteger(input.delta) && outputs[at] === undefined),
  );

/** Reports the operation that cannot be linearized, together with the operations that complete during it. */
const misplaced = (at: number, { inputs, invoked, returned }: ObservedCounter, output: unknown): MonitorVerdict => {
  const concurrent = [...inputs.keys()].filter(
    (other) => returned[other]! > invoked[at]! && returned[other]! < returned[at]!,
  );
  const subject = inputs[at]!.kind === "read" ? `read → ${output}` : "an addition";
  return contradiction(
    [at, ...concurrent],
    `${subject} cannot be linearized: no order of the additions produces all the sums read around it`,
  );
};

/** `shown` has the outputs as a sentence quotes them. */
export const decideCounter = (
  observed: ObservedCounter,
  initial: number,
  deadline: Deadline,
  shown: readonly unknown[] = observed.outputs,
): MonitorVerdict => {
  if (!isSupported(observed, initial)) return undecided;
  const walked = new CounterWalk(observed, deadline).run(initial);
  if (walked.kind === "impossible") return misplaced(walked.operation, observed, shown[walked.operation]);
  if (walked.kind !== "found") return undecided;
  const { inputs, outputs, returned } = observed;
  const isFree = (at: number): boolean =>
    inputs[at]!.kind === "read" && outputs[at] === undefined && returned[at] !== never;
  return { kind: "holds", order: withFree(walked.order, [...inputs.keys()].filter(isFree), observed) };
};

const replay = (initial: number): SequentialObject<CounterInput, number> => {
  let sum = initial;
  return {
    next: (input, output) => {
      if (input.kind === "add") sum += input.delta;
      return output === undefined || output === sum;
    },
  };
};

/** A monitor for integer counters whose additions return nothing. */
export const counterMonitor = (initial: number): Monitor<CounterInput, number> => ({
  decide: (observed, deadline) => decideCounter(observed, initial, deadline),
  replay: () => replay(initial),
});
