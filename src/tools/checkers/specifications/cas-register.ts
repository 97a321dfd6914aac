import { describe } from "../../../model/plain/plain.ts";
import { equalContent } from "../content-equality.ts";
import { describeRegister, type RegisterInput, readOrWrite } from "./register.ts";
import type { RegisterAccess } from "./register-view.ts";
import { type Applied, type Specification, specificationOf } from "./specification.ts";

/** An operation on a compare-and-set register. */
export type CasRegisterInput<V> = RegisterInput<V> | { readonly kind: "cas"; readonly expected: V; readonly value: V };

/** A read returns the value, a compare-and-set returns whether it succeeded, and a write returns nothing. */
export type CasRegisterOutput<V> = V | boolean;

const apply = <V>(state: V, input: CasRegisterInput<V>): Applied<V, CasRegisterOutput<V>> => {
  if (input.kind === "read") return { state, output: state };
  if (input.kind === "write") return { state: input.value, output: undefined };
  return equalContent(state, input.expected) ? { state: input.value, output: true } : { state, output: false };
};

/**
 * Converts a compare-and-set to a register access. If the result is unknown, the operation is treated as successful.
 * That is safe, because a failed one has no effect and can be left out of the order.
 */
export const casAccess = (
  { expected, value }: { readonly expected: unknown; readonly value: unknown },
  output: unknown,
): RegisterAccess => (output === false ? { kind: "differs", value: expected } : { kind: "update", expected, value });

/**
 * A register with compare-and-set, which succeeds if and only if the register holds the expected value. Its consensus
 * number is infinite (Herlihy 1991), so implementing it requires consensus.
 */
export const casRegister = <V>(initial: V): Specification<V, CasRegisterInput<V>, CasRegisterOutput<V>> =>
  specificationOf<V, CasRegisterInput<V>, CasRegisterOutput<V>>({
    name: "register with compare-and-set",
    init: () => initial,
    apply,
    readOnly: (input, output) =>
      input.kind === "read" ||
      (input.kind === "cas" && (output === false || equalContent(input.expected, input.value))),
    register: {
      initial,
      access: (input, output) => (input.kind === "cas" ? casAccess(input, output) : readOrWrite(input, output)),
    },
    describe: (input, output) => {
      if (input.kind !== "cas") return describeRegister(input, output);
      const call = `cas(${describe(input.expected)}, ${describe(input.value)})`;
      return output === undefined ? call : `${call} → ${describe(output)}`;
    },
  });
