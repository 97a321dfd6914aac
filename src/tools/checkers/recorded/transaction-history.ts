import { describe } from "../../../model/plain/plain.ts";
import { standardName } from "../formats/function-names.ts";
import { KeyNames } from "../formats/key-names.ts";
import type { RecordedHistory } from "../formats/recorded-history.ts";
import type { RecordedOperation } from "../formats/recorded-operation.ts";
import type { Key } from "../specifications/key-value.ts";
import type { Transaction, TransactionValue } from "../transactions/transaction.ts";

/** The kind of data that transactions access: append-only lists, or read/write registers. */
export type TransactionWorkload = "list-append" | "rw-register";

/** A micro-operation of a transaction, in either workload. */
export interface TransactionPart {
  readonly kind: "append" | "write" | "read";
  readonly key: Key;
  readonly value?: unknown;
}

const kinds: { readonly [Workload in TransactionWorkload]: { readonly [name: string]: TransactionPart["kind"] } } = {
  "list-append": { append: "append", r: "read", read: "read" },
  "rw-register": { w: "write", write: "write", put: "write", r: "read", read: "read", get: "read" },
};

const isScalar = (value: unknown): value is TransactionValue =>
  typeof value === "string" || typeof value === "number" || typeof value === "boolean";

/** Converts recorded operations to transactions. */
class TransactionReader {
  readonly #history: RecordedHistory;
  readonly #workload: TransactionWorkload;
  /** Converts composite keys and elements to strings. */
  readonly #names = new KeyNames();

  constructor(history: RecordedHistory, workload: TransactionWorkload) {
    this.#history = history;
    this.#workload = workload;
  }

  read(operation: RecordedOperation): Transaction<TransactionPart> {
    const { process, outcome, invokeEvent, returnEvent, invokeOffset, returnOffset } = operation;
    const called = this.#parts(operation, operation.argument, invokeOffset);
    const isOk = outcome === "ok";
    const completed = isOk ? this.#completed(operation, called) : called;
    if (isOk && !isSame(called, completed)) {
      throw this.#history.source.error(
        `a completion has different operations from its invocation: expected ${describe(operation.argument)}, with the values read`,
        returnOffset ?? invokeOffset,
      );
    }
    return {
      process,
      operations: completed.map((part) => this.#typed(part, isOk, (isOk ? returnOffset : undefined) ?? invokeOffset)),
      invokedAt: invokeEvent,
      ...(returnEvent === undefined ? {} : { returnedAt: returnEvent }),
      status: outcome === "ok" || outcome === "fail" ? outcome : "info",
    };
  }

  /**
   * The micro-operations of a committed transaction. If the transaction has no reads, its completion may be a plain
   * acknowledgement.
   */
  #completed(operation: RecordedOperation, called: readonly TransactionPart[]): readonly TransactionPart[] {
    const { result, isAbsent, invokeOffset, returnOffset = invokeOffset } = operation;
    const reads = called.filter(({ kind }) => kind === "read");
    if (reads.length === 0 && [null, true, "ok", "OK"].includes(result as string)) return called;
    if (isAbsent === true && result === null) return called.map((part) => ({ ...part, value: null }));
    return this.#parts(operation, result, returnOffset);
  }

  /**
   * Parses a list of micro-operations. A single operation, such as a plain `append`, counts as a transaction with one
   * micro-operation.
   */
  #parts(
    { name: recorded = "txn", key, argument }: RecordedOperation,
    value: unknown,
    offset: number,
  ): readonly TransactionPart[] {
    const known = kinds[this.#workload];
    const name = standardName(recorded);
    if (name !== "txn" && Object.hasOwn(known, name) && !isPartList(argument)) {
      const pair = key === undefined && Array.isArray(value) ? value : [key, value];
      return [this.#part([name, ...pair], offset)];
    }
    if (!isPartList(value)) {
      throw this.#history.source.error(
        `${this.#workload}: expected a list of operations such as ${this.#example()}, found ${describe(value)}`,
        offset,
      );
    }
    return value.map((part) => this.#part(part, offset));
  }

  #part(part: readonly unknown[], offset: number): TransactionPart {
    const [name, key, value] = part;
    if (part.length > 3)
      throw this.#history.source.error(`expected a function, a key and a value, found ${describe(part)}`, offset);
    const known = kinds[this.#workload];
    const kind = typeof name === "string" && Object.hasOwn(known, name) ? known[name] : undefined;
    if (kind === undefined) {
      const other = this.#workload === "list-append" ? "rw-register" : "list-append";
      const hint = typeof name === "string" && Object.hasOwn(kinds[other], name) ? `; --model ${other} has it` : "";
      throw this.#history.source.error(
        `${this.#workload} has no operation ${describe(name)}: expected ${Object.keys(known).join(", ")}${hint}`,
        offset,
      );
    }
    if (key === null || key === undefined)
      throw this.#history.source.error(`expected a key of ${name}, found ${describe(key)}`, offset);
    return { kind, key: this.#names.of(key), value: this.#named(kind, value) };
  }

  /** Converts composite values to strings, so that they can be compared by identity. */
  #named(kind: TransactionPart["kind"], value: unknown): unknown {
    if (kind !== "read" || this.#workload === "rw-register") return needsName(value) ? this.#names.of(value) : value;
    if (!Array.isArray(value) || !value.some(needsName)) return value;
    return value.map((element: unknown) => (needsName(element) ? this.#names.of(element) : element));
  }

  /** Validates the value of a micro-operation. A read keeps its value only if the transaction committed. */
  #typed({ kind, key, value }: TransactionPart, isCommitted: boolean, offset: number): TransactionPart {
    if (kind !== "read") {
      if (isScalar(value)) return { kind, key, value };
      throw this.#history.source.error(`expected text or a number to ${kind}, found ${describe(value)}`, offset);
    }
    if (!isCommitted) return { kind, key };
    const isList = Array.isArray(value) && value.every(isScalar);
    const fits = value === null || value === undefined || (this.#workload === "list-append" ? isList : isScalar(value));
    if (fits) return { kind, key, value: value ?? null };
    const expected = this.#workload === "list-append" ? "a list" : "text, a number or nothing";
    throw this.#history.source.error(`expected ${expected} as the value read, found ${describe(value)}`, offset);
  }

  #example(): string {
    return this.#workload === "list-append" ? '[["append", 5, 1], ["r", 6, null]]' : '[["w", 5, 1], ["r", 6, null]]';
  }
}

/** Whether a value is composite, or is a string that could be mistaken for one. */
const needsName = (value: unknown): boolean =>
  typeof value === "string" ? /^[[{"]/.test(value) : typeof value === "object" && value !== null;

const isPartList = (value: unknown): value is readonly (readonly unknown[])[] =>
  Array.isArray(value) && value.every((part) => Array.isArray(part) && part.length >= 2);

const isSame = (called: readonly TransactionPart[], completed: readonly TransactionPart[]): boolean =>
  called.length === completed.length &&
  called.every(
    ({ kind, key, value }, at) =>
      kind === completed[at]!.kind && key === completed[at]!.key && (kind === "read" || value === completed[at]!.value),
  );

/** Converts a recorded history to transactions. Throws `HistoryFormatError` if an operation is not a transaction. */
export const transactionHistory = (
  history: RecordedHistory,
  workload: TransactionWorkload,
): readonly Transaction<TransactionPart>[] => {
  const reader = new TransactionReader(history, workload);
  return history.operations.map((operation) => reader.read(operation));
};

/** Formats a transaction: `append(x, 1) read(y) → [2]`. */
export const describeTransaction = ({ operations }: Pick<Transaction<TransactionPart>, "operations">): string =>
  operations
    .map(({ kind, key, value }) => {
      if (kind !== "read") return `${kind}(${key}, ${describe(value)})`;
      return value === undefined ? `read(${key})` : `read(${key}) → ${describe(value)}`;
    })
    .join(" ");
