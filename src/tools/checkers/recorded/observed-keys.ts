import { grouped } from "../../../model/text/numbers.ts";
import { equalContent } from "../content-equality.ts";
import { standardName } from "../formats/function-names.ts";
import type { RecordedHistory } from "../formats/recorded-history.ts";
import type { RecordedOperation } from "../formats/recorded-operation.ts";
import type { Key } from "../specifications/key-value.ts";
import type { Specification } from "../specifications/specification.ts";
import type { Transaction } from "../transactions/transaction.ts";
import type { SourcedOperation } from "./object-history.ts";
import { isQueryCall } from "./observations.ts";
import { isAnswered } from "./other-readings.ts";
import type { TransactionPart } from "./transaction-history.ts";

export const unobservedNote = (keys: number, observed: number): readonly string[] =>
  observed < keys ? [`no answer shows the state of ${grouped(keys - observed)} of ${grouped(keys)} keys`] : [];

/** The functions whose answer `true` may be a mere acknowledgement. */
const acknowledging: ReadonlySet<string> = new Set(["add", "remove", "delete", "broadcast"]);

const observes = ({ output, record: { name = "", doubt, outcome } }: SourcedOperation): boolean =>
  output !== undefined &&
  doubt === undefined &&
  outcome !== "info" &&
  !(output === true && acknowledging.has(standardName(name)));

type Custom = Pick<Specification<unknown, unknown, unknown>, "readOnly">;

/**
 * Whether an operation of a custom model shows the state. The model's functions are unknown, so an operation counts if
 * it is read-only, or if its output is neither null nor a copy of its argument.
 */
const observesCustom = ({ input, output, record }: SourcedOperation, specification: Custom): boolean =>
  isQueryCall(record) ||
  specification.readOnly?.(input, output) === true ||
  (output !== null && !equalContent(output, record.argument));

const hasAnswersToAll = ({ operations }: RecordedHistory): boolean => {
  const answered = new Set(operations.filter(isAnswered).map(({ name }) => name));
  return operations.every(({ name }) => answered.has(name));
};

/** Collects the keys of a non-transactional history, and tracks for which of them some answer shows the state. */
export class ObservedKeys {
  readonly #all = new Set<unknown>();
  readonly #observed = new Set<unknown>();

  get hasObservation(): boolean {
    return this.#observed.size > 0;
  }

  get notes(): readonly string[] {
    return unobservedNote(this.#all.size, this.#observed.size);
  }

  /**
   * Adds the operations of a history, or of one of its keys. `custom` is the user's specification, or undefined for a
   * built-in model.
   */
  add(history: RecordedHistory, operations: readonly SourcedOperation[], custom: Custom | undefined): void {
    // A custom model may find a violation in the mere success of a call, such as a second acquire of a held lock. So
    // any answer counts as an observation, provided that every function has an answered call and not all calls are
    // plain updates.
    const isComplete = custom !== undefined && hasAnswersToAll(history) && !history.operations.every(isPlainUpdate);
    for (const operation of operations) {
      const recorded = (operation.input as { readonly key?: unknown }).key ?? history;
      const key = recorded !== history && typeof recorded === "object" ? JSON.stringify(recorded) : recorded;
      this.#all.add(key);
      if (this.#observed.has(key) || !observes(operation)) continue;
      if (custom === undefined || isComplete || observesCustom(operation, custom)) this.#observed.add(key);
    }
  }
}

const isPlainUpdate = ({ name = "" }: RecordedOperation): boolean =>
  /^(?:put|write|append|add|enqueue)$/.test(standardName(name));

/** What the transactions of a history read and write. Transactions are identified by the offset of their call. */
export class TransactionKeys {
  readonly all: Set<Key> = new Set();
  /** The keys that a committed transaction read. */
  readonly read: Set<Key> = new Set();
  readonly writers: Set<number> = new Set();
  /** For each committed transaction that reads, whether every value that it read is null. */
  readonly readsOnlyNull: Map<number, boolean> = new Map();

  add(records: readonly RecordedOperation[], transactions: readonly Transaction<TransactionPart>[]): void {
    for (const [at, { operations, status }] of transactions.entries()) {
      const { invokeOffset, doubt } = records[at]!;
      for (const { kind, key, value } of operations) {
        this.all.add(key);
        if (kind !== "read") this.writers.add(invokeOffset);
        else if (status === "ok" && doubt === undefined) {
          this.read.add(key);
          this.readsOnlyNull.set(invokeOffset, value === null && this.readsOnlyNull.get(invokeOffset) !== false);
        }
      }
    }
  }
}
