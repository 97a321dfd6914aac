import { describe } from "../../../model/plain/plain.ts";
import type { Key } from "../specifications/key-value.ts";
import type { PlainAnomalies } from "./anomaly.ts";
import type { Committed } from "./order-edges.ts";
import type { ListAppendTransaction, TransactionValue } from "./transaction.ts";

const empty: readonly never[] = [];

/**
 * Stands for a missing append or transaction. Also used if a value was appended twice, so that its writer is ambiguous.
 */
export const none = -1;

/** One key's appends, and its version order as far as all reads agree on it. */
export class ListKey {
  readonly name: Key;
  /** The index of the append of each value; `none` if the value was appended twice. */
  readonly appendOf: Map<TransactionValue, number> = new Map();
  /** Set if a value is appended twice. The key then gives no dependencies, since a read may show either append. */
  isAmbiguous: boolean = false;
  /** The longest list read, and the transaction that read it. */
  longest: readonly TransactionValue[] = empty;
  longestBy: number = none;
  /** The first position at which two reads disagree; infinity if none do. */
  agreed: number = Number.POSITIVE_INFINITY;
  /** The append that created each element of the list, or `none`. Covers only the prefix on which all reads agree. */
  at: Int32Array = new Int32Array(0);
  /** The first position that holds an aborted append, or infinity. */
  firstAborted: number = Number.POSITIVE_INFINITY;

  constructor(name: Key) {
    this.name = name;
  }

  get isContradicted(): boolean {
    return this.agreed !== Number.POSITIVE_INFINITY;
  }

  /** The append that wrote the element at `place` of a list that was read. */
  appendAt(list: readonly TransactionValue[], place: number): number {
    return place < this.at.length ? this.at[place]! : (this.appendOf.get(list[place]!) ?? none);
  }
}

const commonPrefixLength = (a: readonly TransactionValue[], b: readonly TransactionValue[]): number => {
  const length = Math.min(a.length, b.length);
  let at = 0;
  while (at < length && a[at] === b[at]) at++;
  return at;
};

/**
 * Lookup tables for a list-append history. Building them also detects reads that contradict each other, repeat an
 * element or contain one that was never appended.
 */
export class ListAppendIndex {
  readonly transactions: readonly ListAppendTransaction[];
  readonly keys: ListKey[] = [];
  /** The key index of each operation. Operations are numbered consecutively across all transactions. */
  readonly keyOfOperation: Int32Array;
  /** The number of each transaction's first operation. */
  readonly firstOperation: Int32Array;
  /** The transaction of each append. */
  readonly writer: Int32Array;
  /** For each append, its transaction's previous append to the same key, or `none`. */
  readonly previousOwn: Int32Array;
  /** For each append, 1 if its transaction later appends to the same key again. */
  readonly isIntermediate: Uint8Array;
  /**
   * For each append, the position of its element in the key's list. It is -1 if the element is not in the prefix on
   * which all reads agree.
   */
  readonly place: Int32Array;
  readonly keyOfAppend: Int32Array;
  appends = 0;
  readonly committed: Committed;
  /** Set if a value is appended twice: the reason why the verdict cannot be `holds`. */
  ambiguity: string | undefined;
  readonly #anomalies: PlainAnomalies;

  /**
   * @param isReadCommitted Whether an indeterminate transaction counts as committed once one of its appends is read.
   */
  constructor(transactions: readonly ListAppendTransaction[], anomalies: PlainAnomalies, isReadCommitted: boolean) {
    this.transactions = transactions;
    this.#anomalies = anomalies;
    this.firstOperation = new Int32Array(transactions.length + 1);
    for (let at = 0; at < transactions.length; at++) {
      this.firstOperation[at + 1] = this.firstOperation[at]! + transactions[at]!.operations.length;
    }
    const operations = this.firstOperation[transactions.length]!;
    this.keyOfOperation = new Int32Array(operations);
    this.writer = new Int32Array(operations);
    this.previousOwn = new Int32Array(operations).fill(none);
    this.isIntermediate = new Uint8Array(operations);
    this.place = new Int32Array(operations).fill(-1);
    this.keyOfAppend = new Int32Array(operations);
    this.committed = new Uint8Array(transactions.length);
    this.#scan();
    for (const key of this.keys) this.#order(key);
    if (isReadCommitted) this.#commitObserved();
  }

  valueOf(append: number): TransactionValue {
    const { appendOf } = this.keys[this.keyOfAppend[append]!]!;
    for (const [value, other] of appendOf) if (other === append) return value;
    return "?";
  }

  isAborted(append: number): boolean {
    return this.transactions[this.writer[append]!]!.status === "fail";
  }

  /** The transaction of an append if it committed, otherwise `none`. */
  committedWriter(append: number): number {
    return append >= 0 && this.committed[this.writer[append]!] === 1 ? this.writer[append]! : none;
  }

  #scan(): void {
    const numbers = new Map<Key, number>();
    /** The latest append to each key, from any transaction. */
    const last: number[] = [];
    for (let at = 0; at < this.transactions.length; at++) {
      const { operations, status } = this.transactions[at]!;
      if (status === "ok") this.committed[at] = 1;
      let place = this.firstOperation[at]!;
      for (const operation of operations) {
        let key = numbers.get(operation.key);
        if (key === undefined) {
          key = this.keys.push(new ListKey(operation.key)) - 1;
          numbers.set(operation.key, key);
          last.push(none);
        }
        this.keyOfOperation[place++] = key;
        if (operation.kind === "append") last[key] = this.#append(at, key, operation.value, last[key]!);
        else if (status === "ok" && operation.value !== undefined) this.#read(at, key, operation.value ?? empty);
      }
    }
  }

  #append(transaction: number, keyIndex: number, value: TransactionValue, last: number): number {
    const key = this.keys[keyIndex]!;
    const append = this.appends++;
    this.writer[append] = transaction;
    this.keyOfAppend[append] = keyIndex;
    if (last >= 0 && this.writer[last] === transaction) {
      this.previousOwn[append] = last;
      this.isIntermediate[last] = 1;
    }
    const other = key.appendOf.get(value);
    key.appendOf.set(value, other === undefined ? append : none);
    if (other !== undefined) {
      key.isAmbiguous = true;
      this.ambiguity ??= `${describe(value)} is appended twice to key ${key.name}, so its writer is ambiguous`;
    }
    return append;
  }

  #read(transaction: number, keyIndex: number, list: readonly TransactionValue[]): void {
    const key = this.keys[keyIndex]!;
    const { longest } = key;
    const common = commonPrefixLength(longest, list);
    if (common < longest.length && common < list.length) {
      key.agreed = Math.min(key.agreed, common);
      this.#anomalies.add("incompatible-order", [key.longestBy, transaction], () => {
        const [a, b] = [key.longestBy, transaction].map((reader) => `T${reader}`);
        return `${a} reads ${describe(longest)} from key ${key.name} and ${b} reads ${describe(list)}: no order of appends gives both`;
      });
      this.#noteObserved(key, list);
    } else if (list.length > longest.length || key.longestBy === none) {
      key.longest = list;
      key.longestBy = transaction;
    }
  }

  /**
   * Remembers the values in a read that contradicts another read. The order of these values is unknown, but being read
   * still proves that their writers committed.
   */
  #noteObserved(key: ListKey, list: readonly TransactionValue[]): void {
    for (const value of list) this.#observed.push([key, value]);
  }

  readonly #observed: [ListKey, TransactionValue][] = [];

  /** Fills `key.at` by looking up the append of each element on which all reads agree. */
  #order(key: ListKey): void {
    const { longest, longestBy, appendOf } = key;
    const length = Math.min(longest.length, key.agreed);
    const at = new Int32Array(length);
    for (let place = 0; place < length; place++) {
      const value = longest[place]!;
      const append = appendOf.get(value);
      at[place] = append ?? none;
      if (append === undefined) {
        this.#anomalies.add(
          "unexpected-element",
          [longestBy],
          () => `T${longestBy} reads ${describe(value)} from key ${key.name}, which was never appended`,
        );
      } else if (append >= 0 && this.place[append]! >= 0) {
        at[place] = none;
        this.#anomalies.add(
          "duplicate-elements",
          [longestBy, this.writer[append]!],
          () =>
            `T${longestBy} reads ${describe(value)} twice in one list from key ${key.name}, and T${this.writer[append]} appended it once`,
        );
      } else if (append >= 0) this.#put(key, append, place);
    }
    key.at = at;
    if (key.isContradicted) this.#noteObserved(key, longest.slice(length));
  }

  #put(key: ListKey, append: number, place: number): void {
    this.place[append] = place;
    const writer = this.writer[append]!;
    if (this.isAborted(append)) key.firstAborted = Math.min(key.firstAborted, place);
    const previous = this.previousOwn[append]!;
    if (previous >= 0 && this.place[previous]! < 0 && !this.isAborted(append) && !key.isAmbiguous) {
      this.#anomalies.add("incompatible-order", [key.longestBy, writer], () => {
        const [first, second] = [this.valueOf(previous), this.valueOf(append)].map((value) => describe(value));
        return `T${writer} appends ${first} and then ${second} to key ${key.name}, and T${key.longestBy} reads ${second} without ${first} before it`;
      });
    }
  }

  /** Marks an indeterminate transaction as committed if any of its appends was read. */
  #commitObserved(): void {
    const see = (append: number): void => {
      if (append >= 0 && this.transactions[this.writer[append]!]!.status === "info")
        this.committed[this.writer[append]!] = 1;
    };
    for (let append = 0; append < this.appends; append++) if (this.place[append]! >= 0) see(append);
    for (const [{ appendOf }, value] of this.#observed) see(appendOf.get(value) ?? none);
  }
}
