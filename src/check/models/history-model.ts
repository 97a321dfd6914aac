import type { RecordedHistory, RecordedOperation } from "../formats/recorded-history.ts";
import type { Specification } from "../specifications/specification.ts";
import type { RecordedCall } from "./recorded-call.ts";

/** What an operation was, for a specification. An output that no client saw is undefined. */
export interface Translated<Input, Output> {
  readonly input: Input;
  readonly output: Output | undefined;
  /** What an operation was that stands for several, one after the other; then input and output are those of the first. */
  readonly parts?: readonly Translated<Input, Output>[];
}

/** What a function calls for that histories know by some name. */
export type Translate<Input, Output> = (call: RecordedCall) => Translated<Input, Output>;

/** How recorded operations are those of an object. */
export interface HistoryModel<State = unknown, Input = unknown, Output = unknown> {
  readonly name: string;
  /** What it is, in one line. */
  readonly text: string;
  /** By function, as histories name it. */
  readonly functions: { readonly [name: string]: Translate<Input, Output> };
  /** What any other function calls for; absent where there is no other. */
  readonly other?: Translate<Input, Output>;
  /** Whether its operations name their key themselves. */
  readonly isKeyed?: boolean;
  /** The model of several such objects; where it is absent, one is made of this one. */
  readonly keyed?: HistoryModel;
  /** What it is held to by default; linearizable when absent. */
  readonly usual?: "linearizable" | "interval" | "final-interval" | "log";
  /** Why these operations would hold whatever their answers are; undefined if they can show a violation. */
  readonly whyUndecided?: (operations: readonly RecordedOperation[], initial: unknown) => string | undefined;
  /** The operations to check in place of the recorded ones, if the meaning of one depends on the others. */
  readonly expanded?: (history: RecordedHistory, initial: unknown) => readonly RecordedOperation[];
  /** The object, given what it holds at first; undefined where that is not known. */
  specification(initial: unknown): Specification<State, Input, Output>;
}

/** A value for `--initial` that an object cannot hold. */
export class InitialValueError extends Error {
  override readonly name: string = "InitialValueError";
  /** Tells this class from others where `instanceof` cannot, as across workers. */
  readonly code: "INITIAL_VALUE" = "INITIAL_VALUE";

  constructor(model: string, expected: string, found: unknown) {
    super(`a ${model} cannot begin as ${JSON.stringify(found)}: expected ${expected}`);
  }
}
