import { never } from "../../endpoint-order.ts";
import type { Patience } from "../../patience.ts";
import type { CounterInput } from "../../specifications/counter.ts";
import { CounterWalk, type ObservedCounter } from "./counter-walk.ts";
import {
  contradiction,
  type Monitor,
  type MonitorVerdict,
  type SequentialObject,
  undecided,
  withFree,
} from "./monitor.ts";

/** Additions of whole numbers without an answer of their own, and reads. */
const isPlain = ({ inputs, outputs }: ObservedCounter, initial: number): boolean =>
  Number.isSafeInteger(initial) &&
  inputs.every(
    (input, at) => input.kind === "read" || (Number.isSafeInteger(input.delta) && outputs[at] === undefined),
  );

/** The operation that finds no place, and what was open with it. */
const misplaced = (at: number, { inputs, outputs, invoked, returned }: ObservedCounter): MonitorVerdict => {
  const open = [...inputs.keys()].filter(
    (other) => invoked[other]! < returned[at]! && returned[other]! > invoked[at]! && returned[other] !== never,
  );
  const told = inputs[at]!.kind === "read" ? `read → ${outputs[at]}` : "an addition";
  return contradiction(
    [at, ...open],
    `${told} finds no place: in no order do the additions give every sum that was read around it`,
  );
};

const decide = (observed: ObservedCounter, initial: number, patience: Patience): MonitorVerdict => {
  if (!isPlain(observed, initial)) return undecided;
  const walked = new CounterWalk(observed, patience).run(initial);
  if (walked.kind === "impossible") return misplaced(walked.operation, observed);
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

/** Decides counters of whole numbers whose additions answer nothing. */
export const counterMonitor = (initial: number): Monitor<CounterInput, number> => ({
  decide: (observed, patience) => decide(observed, initial, patience),
  replay: () => replay(initial),
});
