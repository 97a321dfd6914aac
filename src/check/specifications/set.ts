import { describe } from "../../model/plain/plain.ts";
import { setMonitor } from "../linearizability/monitors/set-monitor.ts";
import { type Applied, illegal, type Specification, specificationOf } from "./specification.ts";

/** What a client asks of a set. */
export type SetInput<V> =
  | { readonly kind: "add" | "remove" | "contains"; readonly value: V }
  | { readonly kind: "read" };

/** Add and remove may answer whether they changed the set; contains answers whether; read answers the members. */
export type SetOutput<V> = boolean | readonly V[];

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

/** Whether a read shows the members of a set, each once, in any order. */
const shows = <V>(state: ReadonlySet<V>, shown: readonly V[]): boolean =>
  shown.length === state.size && shown.every((value) => state.has(value)) && new Set(shown).size === shown.length;

/** A set of scalars. The order of the members in a read's answer does not matter; a member named twice does. */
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
  // Most reads are tried in many states: no state is listed for that.
  const step: typeof specification.step = (state, input, output) => {
    if (input.kind !== "read" || output === undefined) return specification.step(state, input, output);
    return typeof output === "object" && shows(state, output) ? state : illegal;
  };
  return { ...specification, step, monitor: { ...setMonitor(initial), step } };
};
