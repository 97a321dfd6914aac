import { describe } from "../../../model/plain/plain.ts";
import { counterMonitor } from "../linearizability/monitors/counter-monitor.ts";
import type { CounterInput } from "./collection-operations.ts";
import { type Specification, specificationOf } from "./specification.ts";

/** A counter. A read returns the sum. An add returns either the new sum or nothing. */
export const counter = (initial: number = 0): Specification<number, CounterInput, number> =>
  specificationOf<number, CounterInput, number>({
    name: "counter",
    init: () => initial,
    apply: (state, input) => {
      const sum = input.kind === "add" ? state + input.delta : state;
      return { state: sum, output: sum };
    },
    readOnly: (input) => input.kind === "read" || input.delta === 0,
    monitor: counterMonitor(initial),
    describe: (input, output) => {
      const call = input.kind === "read" ? "read" : `add(${input.delta})`;
      return output === undefined ? call : `${call} → ${describe(output)}`;
    },
  });
