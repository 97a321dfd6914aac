import type { RecordedHistory } from "../formats/recorded-history.ts";
import type { RecordedOperation } from "../formats/recorded-operation.ts";
import type { History } from "../history.ts";
import type { Specification } from "../specifications/specification.ts";
import type { RecordedCall } from "./recorded-call.ts";

/** A recorded operation, converted for a specification. `output` is undefined if it was not observed. */
export interface Translated<Input, Output> {
  readonly input: Input;
  readonly output: Output | undefined;
  /**
   * Set if one recorded operation expands to several, such as a queue drain to its dequeues. `input` and `output` are
   * then those of the first part. The list is empty if the call was refused, and so had no effect.
   */
  readonly parts?: readonly Translated<Input, Output>[];
}

/**
 * Translates an update that has no output to check. If the update was refused, the result has no `parts`, so it is left
 * out of the history.
 */
export const update = <Input>(call: RecordedCall, input: Input): Translated<Input, never> =>
  call.isRefused ? { input, output: undefined, parts: [] } : { input, output: undefined };

/** Converts the calls of one recorded function. */
export type Translate<Input, Output> = (call: RecordedCall) => Translated<Input, Output>;

/** Maps recorded operations to those of a specification. */
export interface HistoryModel<State = unknown, Input = unknown, Output = unknown> {
  readonly name: string;
  /** A one-line description. */
  readonly text: string;
  /** The translation of each function, by its recorded name. */
  readonly functions: { readonly [name: string]: Translate<Input, Output> };
  /** The translation of all other functions. If absent, they are an error. */
  readonly other?: Translate<Input, Output>;
  /** Whether the translations handle keys themselves. */
  readonly isKeyed?: boolean;
  /** The model to use for histories with keys. If absent, one is derived from this model. */
  readonly keyed?: HistoryModel;
  /** The default consistency model to check. If absent, it is `linearizable`. */
  readonly usual?: "linearizable" | "interval" | "final-interval" | "log" | "delivery";
  /**
   * Detects histories that would pass whatever their results were. Returns an explanation for such a history, and
   * otherwise undefined.
   */
  readonly whyUndecided?: (operations: readonly RecordedOperation[], initial: unknown) => string | undefined;
  /**
   * Finds a violation that can be detected without ordering the operations. It receives the translated operations of
   * one key.
   */
  readonly findViolation?: (
    operations: History<Input, Output>,
    initial: unknown,
  ) => { readonly sentence: string; readonly operations: History<Input, Output> } | undefined;
  /** Rewrites the operations before translation, for models in which an operation's meaning depends on the others. */
  readonly expanded?: (history: RecordedHistory, initial: unknown) => readonly RecordedOperation[];
  /** The specification for the given initial value, which is undefined if the user gave none. */
  specification(initial: unknown): Specification<State, Input, Output>;
}

/** Thrown if the value of `--initial` does not fit the model. */
export class InitialValueError extends Error {
  override readonly name: string = "InitialValueError";
  /** Identifies the error where `instanceof` does not work, such as across workers. */
  readonly code: "INITIAL_VALUE" = "INITIAL_VALUE";

  constructor(model: string, expected: string, found: unknown) {
    super(`a ${model} cannot begin as ${JSON.stringify(found)}: expected ${expected}`);
  }
}
