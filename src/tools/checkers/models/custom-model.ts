import { describe } from "../../../model/plain/plain.ts";
import { isError } from "../../../model/plain/realm.ts";
import type { RecordedHistory } from "../formats/recorded-history.ts";
import type { RecordedOperation } from "../formats/recorded-operation.ts";
import { illegal, type Specification } from "../specifications/specification.ts";
import type { HistoryModel } from "./history-model.ts";

/** The input of a custom specification: an operation as it was recorded. */
export interface RecordedInput {
  readonly process: number;
  /** The function that was called. */
  readonly f: string;
  readonly key: unknown;
  /** The value of the invocation. */
  readonly value: unknown;
}

/** A custom specification. An operation's output is the value of its completion. */
export interface RecordedSpecification extends Specification<unknown, RecordedInput, unknown> {
  /** The initial state. `initial` is the value of `--initial`, or undefined. */
  init(initial?: unknown): unknown;
}

/** Wraps a user's specification, so that an exception is reported at the line of the operation that caused it. */
class SpecificationGuard {
  readonly #history: RecordedHistory;
  readonly #specification: RecordedSpecification;
  /** The recorded operation behind each input. */
  readonly #records = new Map<RecordedInput, RecordedOperation>();

  constructor(history: RecordedHistory, specification: RecordedSpecification) {
    this.#history = history;
    this.#specification = specification;
  }

  inputOf(record: RecordedOperation): RecordedInput {
    const { process, name = "txn" } = record;
    const { key = null, argument: value } = record.asRecorded ?? record;
    const input = { process, f: name, key, value };
    this.#records.set(input, record);
    return input;
  }

  guarded(initial: unknown): RecordedSpecification {
    const { init, step, keyOf, readOnly, describe: describeCustom, describeState } = this.#specification;
    const specification = this.#specification;
    return {
      name: specification.name ?? "object",
      init: () => this.#runInit(() => init.call(specification, initial)),
      step: (state, input, output) => {
        const after = this.#run("step", input, () => step.call(specification, state, input, output));
        if (after !== undefined || after === illegal) return after;
        throw this.#error(input, "step returned undefined: expected the next state, or illegal");
      },
      ...(keyOf === undefined
        ? {}
        : { keyOf: (input: RecordedInput) => this.#run("keyOf", input, () => keyOf.call(specification, input)) }),
      ...(readOnly === undefined
        ? {}
        : {
            readOnly: (input: RecordedInput, output: unknown) =>
              this.#run("readOnly", input, () => readOnly.call(specification, input, output)),
          }),
      describe: (input, output) =>
        this.#run("describe", input, () => describeCustom?.call(specification, input, output)) ??
        describeDefault(input, output),
      ...(describeState && { describeState: describeState.bind(specification) }),
    };
  }

  #runInit<Value>(call: () => Value): Value {
    try {
      return call();
    } catch (thrown) {
      throw this.#history.source.error(
        `the specification of the ${this.#specification.name ?? "object"}: init threw (${messageOf(thrown)}): expected the state before all operations`,
        this.#history.operations[0]?.invokeOffset ?? 0,
      );
    }
  }

  #run<Value>(method: string, input: RecordedInput, call: () => Value): Value {
    try {
      return call();
    } catch (thrown) {
      throw this.#error(input, `${method} threw (${messageOf(thrown)}): expected it to be defined for every operation`);
    }
  }

  #error(input: RecordedInput, message: string): Error {
    const record = this.#records.get(input);
    const name = `the specification of the ${this.#specification.name ?? "object"}`;
    return this.#history.source.error(
      `${name}: ${message}, at ${describeDefault(input, undefined)}`,
      record?.invokeOffset ?? 0,
    );
  }
}

const messageOf = (thrown: unknown): string => (isError(thrown) ? thrown.message : String(thrown));

const describeDefault = ({ f, key, value }: RecordedInput, output: unknown): string => {
  const words = [key, value].filter((part) => part !== null).map((part) => describe(part));
  return `${f}(${words.join(", ")})${output === undefined ? "" : ` → ${describe(output)}`}`;
};

/**
 * Builds a model from a custom specification. If the specification throws, the error names the line of the operation
 * that caused it.
 */
export const ownModel = (history: RecordedHistory, specification: RecordedSpecification): HistoryModel => {
  const guard = new SpecificationGuard(history, specification);
  return {
    name: specification.name ?? "object",
    text: "a custom specification",
    functions: {},
    other: (call) => ({ input: guard.inputOf(call.operation), output: call.result }),
    specification: (initial) => guard.guarded(initial),
  } as HistoryModel;
};
