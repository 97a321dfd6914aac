import { describe } from "../../../model/plain/plain.ts";
import { standardName } from "../formats/function-names.ts";
import type { RecordedHistory } from "../formats/recorded-history.ts";
import type { Operation } from "../history.ts";
import { describeOperation, type Specification } from "../specifications/specification.ts";
import { recordOf } from "./object-history.ts";
import { renamingOf } from "./recorded-names.ts";
import { type RecordedVerdict, reportOperation, type ToldCulprit, type ToldOperation } from "./recorded-verdict.ts";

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

  report(operation: Operation<unknown, unknown>): ToldOperation {
    const record = recordOf(operation);
    const key = this.#specification.keyOf?.(operation.input);
    const text = this.#renamed(describeOperation(this.#specification, operation));
    // A compare-and-set that finds no key is checked as a read, which its client never sent.
    const isImplied =
      record.isAbsent === true && standardName(record.name ?? "") === "cas" && operation.output === null;
    return reportOperation(this.#history, record, isImplied ? `${text} (by a failed ${record.name})` : text, key);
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
    let state = before;
    return order.map((operation) => {
      const { input, output, returnedAt } = operation;
      state = this.#specification.step(state, input, returnedAt === undefined ? undefined : output);
      return { operation: operations.indexOf(operation), state: describe(state) };
    });
  }
}
