import { describe } from "../../../model/plain/plain.ts";
import { setMonitor } from "../linearizability/monitors/set-monitor.ts";
import type { SetInput, SetOutput } from "./collection-operations.ts";
import { type Applied, illegal, type Specification, specificationOf } from "./specification.ts";

const apply = <V>(state: ReadonlySet<V>, input: SetInput<V>): Applied<ReadonlySet<V>, SetOutput<V>> => {
  if (input.kind === "read") return { state, output: [...state] };
  const present = state.has(input.value);
  if (input.kind === "contains") return { state, output: present };
  if (input.kind === "add" ? present : !present) return { state, output: false };
  const changed = new Set(state);
  if (input.kind === "add") changed.add(input.value);
  else changed.delete(input.value);
  return { state: changed, output: true };
};

/** Whether `result` lists every member of the set exactly once, in any order. */
const listsMembers = <V>(state: ReadonlySet<V>, result: readonly V[]): boolean =>
  result.length === state.size && result.every((value) => state.has(value)) && new Set(result).size === result.length;

/** A set of scalars. A read may list the members in any order, but must not repeat one. */
export const set = <V extends string | number>(
  initial: readonly V[] = [],
): Specification<ReadonlySet<V>, SetInput<V>, SetOutput<V>> => {
  const specification = specificationOf<ReadonlySet<V>, SetInput<V>, SetOutput<V>>({
    name: "set",
    init: () => new Set(initial),
    apply,
    readOnly: (input, output) => input.kind === "contains" || input.kind === "read" || output === false,
    elementOf: (input) => (input.kind === "read" ? undefined : input.value),
    describe: (input, output) => {
      const call = input.kind === "read" ? "read" : `${input.kind}(${describe(input.value)})`;
      return output === undefined ? call : `${call} → ${describe(output)}`;
    },
  });
  // The search tries each read in many states, so compare directly instead of building a list per state.
  const step: typeof specification.step = (state, input, output) => {
    if (input.kind !== "read" || output === undefined) return specification.step(state, input, output);
    return typeof output === "object" && listsMembers(state, output) ? state : illegal;
  };
  return { ...specification, step, monitor: { ...setMonitor(initial), step } };
};
