import { describe } from "../../model/plain/plain.ts";
import type { Key } from "./key-value.ts";
import type { RegisterView } from "./register-view.ts";
import { type Applied, type Specification, specificationOf } from "./specification.ts";

/** What a client asks of lists that only grow. */
export type ListAppendInput<V> =
  | { readonly kind: "append"; readonly key: Key; readonly value: V }
  | { readonly kind: "read"; readonly key: Key };

/** The lists that are not empty. */
export type ListAppendState<V> = ReadonlyMap<Key, readonly V[]>;

const apply = <V>(
  state: ListAppendState<V>,
  input: ListAppendInput<V>,
  initial: readonly V[],
): Applied<ListAppendState<V>, readonly V[]> => {
  const list = state.get(input.key) ?? initial;
  if (input.kind === "read") return { state, output: list };
  return { state: new Map(state).set(input.key, [...list, input.value]), output: undefined };
};

const view = <V>(): RegisterView<ListAppendInput<V>, readonly V[]> => ({
  initial: [],
  keyOf: (input) => input.key,
  access: (input, output) => {
    if (input.kind === "append") return { kind: "append", item: input.value };
    return output === undefined ? { kind: "nothing" } : { kind: "read", value: output };
  },
});

/**
 * Lists that only grow, one a key (the workload of Kingsbury and Alvaro 2020: what a read answers tells the order of
 * all the appends before it). A read answers the whole list, an append answers nothing. Each begins as `initial`.
 */
export const listAppend = <V>(
  initial: readonly V[] = [],
): Specification<ListAppendState<V>, ListAppendInput<V>, readonly V[]> =>
  specificationOf<ListAppendState<V>, ListAppendInput<V>, readonly V[]>({
    name: "append-only list",
    init: () => new Map(),
    apply: (state, input) => apply(state, input, initial),
    keyOf: (input) => input.key,
    readOnly: (input) => input.kind === "read",
    // Zones begin with an empty list.
    ...(initial.length === 0 ? { register: view<V>() } : {}),
    describe: (input, output) => {
      if (input.kind === "append") return `append(${input.key}, ${describe(input.value)})`;
      return output === undefined ? `read(${input.key})` : `read(${input.key}) → ${describe(output)}`;
    },
  });
