import { describe } from "../../../model/plain/plain.ts";
import { standardName } from "../formats/function-names.ts";
import type { RecordedHistory } from "../formats/recorded-history.ts";
import type { Operation } from "../history.ts";
import { stateAfter } from "../order-excerpt.ts";
import { describeOperation, type Specification } from "../specifications/specification.ts";
import { excerptOf } from "../value-excerpt.ts";
import { recordOf } from "./object-history.ts";
import { renamingOf } from "./recorded-names.ts";
import {
  placeOf,
  type RecordedVerdict,
  reportOperation,
  type ToldCulprit,
  type ToldOperation,
} from "./recorded-verdict.ts";

/** An excerpt costs as much as its whole state, so only the last steps of a long order get one. */
const excerptsMax = 24;

/** Converts a checker's operations to their reported form. */
export class OperationReporter {
  readonly #history: RecordedHistory;
  readonly #specification: Specification<unknown, unknown, unknown>;
  readonly #renamed: (text: string) => string;

  constructor(history: RecordedHistory, specification: Specification<unknown, unknown, unknown>) {
    this.#history = history;
    this.#specification = specification;
    this.#renamed = renamingOf(history);
  }

  report(
    operation: Operation<unknown, unknown>,
    described: string = describeOperation(this.#specification, operation),
  ): ToldOperation {
    const record = recordOf(operation);
    const key = this.#specification.keyOf?.(operation.input);
    const text = this.#renamed(described);
    // A compare-and-set that finds no key is checked as a read, which its client never sent.
    const isImplied =
      record.isAbsent === true && standardName(record.name ?? "") === "cas" && operation.output === null;
    return reportOperation(this.#history, record, isImplied ? `${text} (by a failed ${record.name})` : text, key);
  }

  locate(operation: Operation<unknown, unknown>): string {
    return `line ${placeOf(this.report(operation))}`;
  }

  all(operations: readonly Operation<unknown, unknown>[]): readonly ToldOperation[] {
    return operations.map((operation) => this.report(operation));
  }

  violated({
    sentence,
    operations,
  }: {
    readonly sentence: string;
    readonly operations: readonly Operation<unknown, unknown>[];
  }): RecordedVerdict {
    return { verdict: "violated", culprit: { sentence, operations: this.all(operations) } };
  }

  /** Replays an order, and lists each operation's index with the state after it. */
  states(
    operations: readonly Operation<unknown, unknown>[],
    before: unknown,
    order: readonly Operation<unknown, unknown>[],
  ): NonNullable<ToldCulprit["best"]> {
    const numbers = new Map(operations.map((operation, at) => [operation, at]));
    let state = before;
    return order.map((operation, at) => {
      const previous = state;
      state = stateAfter(this.#specification, state, [operation]);
      const text = at < order.length - excerptsMax ? describe(state) : excerptOf(state, previous);
      return { operation: numbers.get(operation)!, state: text };
    });
  }
}
