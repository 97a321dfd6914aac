import { describe } from "../../../model/plain/plain.ts";
import { equalContent } from "../content-equality.ts";
import type { Monitor } from "../linearizability/monitors/monitor.ts";
import type { RegisterView } from "./register-view.ts";

/** Returned by `step` if the object cannot produce the given output in the given state. */
export const illegal: unique symbol = Symbol.for("quorate.illegal");

/**
 * A sequential specification: the behaviour of an object when operations run one at a time (Herlihy and Wing 1990).
 * States, inputs and outputs are immutable plain data.
 *
 * To model a nondeterministic object, use the set of its possible states as the state.
 */
export interface Specification<State, Input, Output> {
  /** The name of the object in messages: "register", "queue". */
  readonly name: string;
  /** The initial state. */
  init(): State;
  /** The next state, or `illegal`. If `output` is `undefined`, it was not observed and any output is allowed. */
  step(state: State, input: Input, output: Output | undefined): State | typeof illegal;
  /** Executes an operation and computes its output. Used by reference implementations and history generators. */
  apply?(state: State, input: Input): Applied<State, Output>;
  /**
   * The key that an operation accesses, for objects whose operations each access exactly one key. A history is
   * linearizable if and only if each key's subhistory is (locality, Herlihy and Wing 1990), and checking keys
   * separately is much faster.
   */
  keyOf?(input: Input): string | number;
  /**
   * Whether an operation with this output leaves every state unchanged, like a read or a failed compare-and-set. The
   * search places such operations greedily instead of branching. If it sees one change the state, it throws
   * `SpecificationError`.
   */
  readOnly?(input: Input, output: Output | undefined): boolean;
  /**
   * An optimization: presents the object, or each key, as a register. Histories in which every value is written at most
   * once are then checked without a search.
   */
  readonly register?: RegisterView<Input, Output>;
  /** An optimization: a specialized algorithm that checks large histories, one key at a time, without a search. */
  readonly monitor?: Monitor<Input, Output>;
  /**
   * The independent element that an operation accesses, or `undefined` if it accesses all elements. If every operation
   * of a history accesses a single element, the elements are checked separately.
   */
  elementOf?(input: Input): string | number | undefined;
  /** Formats an operation for reports. `output` is `undefined` if it was not observed. */
  describe?(input: Input, output: Output | undefined): string;
  /** Formats a state for the counterexample of a linearizability check. */
  describeState?(state: State): string;
}

/** The state after an operation, and its output. */
export interface Applied<State, Output> {
  readonly state: State;
  /** `undefined` if the operation has no output to check. */
  readonly output: Output | undefined;
}

/** Thrown if a specification contradicts itself. */
export class SpecificationError extends Error {
  override readonly name: string = "SpecificationError";
  /** Identifies the error where `instanceof` does not work, such as across workers. */
  readonly code: "SPECIFICATION" = "SPECIFICATION";
}

/** The definition of a deterministic object; the argument of `specificationOf`. */
export interface ObjectRules<State, Input, Output> {
  readonly name: string;
  /** The initial state. */
  init(): State;
  /** Pure, and defined for every input in every state. */
  apply(state: State, input: Input): Applied<State, Output>;
  /** Whether the observed output is acceptable, given the expected one. Defaults to equality by content. */
  matches?(due: Output, seen: Output): boolean;
  /** The key that an operation accesses; see `Specification`. */
  keyOf?(input: Input): string | number;
  /** Whether an operation with this output leaves every state unchanged; see `Specification`. */
  readOnly?(input: Input, output: Output | undefined): boolean;
  /** Presents the object, or each key, as a register; see `Specification`. */
  readonly register?: RegisterView<Input, Output>;
  /** Checks large histories without a search; see `Specification`. */
  readonly monitor?: Monitor<Input, Output>;
  /** The independent element that an operation accesses; see `Specification`. */
  elementOf?(input: Input): string | number | undefined;
  /** Formats an operation for reports. */
  describe?(input: Input, output: Output | undefined): string;
}

/** Builds the specification of a deterministic object: an output is legal if it matches the result of `apply`. */
export const specificationOf = <State, Input, Output>(
  rules: ObjectRules<State, Input, Output>,
): Specification<State, Input, Output> => {
  const matches = rules.matches ?? equalContent;
  const step = (state: State, input: Input, output: Output | undefined): State | typeof illegal => {
    const expected = rules.apply(state, input);
    if (output === undefined || expected.output === undefined || matches(expected.output, output))
      return expected.state;
    return illegal;
  };
  return Object.assign(
    {},
    rules,
    rules.monitor === undefined ? { step } : { step, monitor: { ...rules.monitor, step } },
  );
};

/** Formats an operation with the specification's `describe`, or else from its input and output. */
export const describeOperation = <Input, Output>(
  specification: Pick<Specification<unknown, Input, Output>, "describe">,
  operation: { readonly input: Input; readonly output?: Output; readonly returnedAt?: number },
): string => {
  const output = operation.returnedAt === undefined ? undefined : operation.output;
  if (specification.describe !== undefined) return specification.describe(operation.input, output);
  return output === undefined ? describe(operation.input) : `${describe(operation.input)} → ${describe(output)}`;
};
