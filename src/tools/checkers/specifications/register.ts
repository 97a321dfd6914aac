import { describe } from "../../../model/plain/plain.ts";
import type { RegisterAccess } from "./register-view.ts";
import { type Specification, specificationOf } from "./specification.ts";

/** An operation on a register. */
export type RegisterInput<V> = { readonly kind: "read" } | { readonly kind: "write"; readonly value: V };

/** Formats a register operation: "read → 1", "write(1)". */
export const describeRegister = <V>(input: RegisterInput<V>, output: V | undefined): string => {
  if (input.kind === "write") return `write(${describe(input.value)})`;
  return output === undefined ? "read" : `read → ${describe(output)}`;
};

/** Converts a read or a write to a register access. */
export const readOrWrite = <V>(input: RegisterInput<V>, output: unknown): RegisterAccess => {
  if (input.kind === "write") return { kind: "write", value: input.value };
  return output === undefined ? { kind: "nothing" } : { kind: "read", value: output };
};

/** A read/write register (Lamport 1986). A read returns the value, and a write returns nothing. */
export const register = <V>(initial: V): Specification<V, RegisterInput<V>, V> =>
  specificationOf<V, RegisterInput<V>, V>({
    name: "register",
    init: () => initial,
    apply: (state, input) =>
      input.kind === "read" ? { state, output: state } : { state: input.value, output: undefined },
    readOnly: (input) => input.kind === "read",
    register: { initial, access: readOrWrite },
    describe: describeRegister,
  });
