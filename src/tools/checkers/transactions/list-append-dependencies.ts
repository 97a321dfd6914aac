import { describe } from "../../../model/plain/plain.ts";
import type { PlainAnomalies } from "./anomaly.ts";
import type { CycleStep } from "./cycle-search.ts";
import { type DependencyEdges, dependency } from "./dependency-graph.ts";
import { type ListAppendIndex, type ListKey, none } from "./list-append-index.ts";
import type { TransactionValue } from "./transaction.ts";

const { ww, wr, rw } = dependency;

/**
 * The committed transactions whose appends to a key were never read. These appends come after all those that were read,
 * but their order among themselves is unknown.
 */
export interface Unobserved {
  readonly key: number;
  /** Transaction indices, without duplicates. */
  readonly writers: Int32Array;
}

interface Source {
  readonly vertex: number;
  readonly label: number;
}

/** What the transaction being scanned has done to one key so far. */
class OwnAccesses {
  transaction: number = none;
  /** The transaction's latest append to the key, or `none`. */
  append: number = none;
  /** The length of the list that the transaction last read, not counting its own appends; -1 before its first read. */
  external = -1;

  reset(transaction: number): void {
    this.transaction = transaction;
    this.append = none;
    this.external = -1;
  }
}

/** Derives the ww, wr and rw edges of a list-append history, and detects non-cycle anomalies. */
export class ListAppendDependencies {
  readonly unobserved: readonly Unobserved[];
  readonly #index: ListAppendIndex;
  readonly #edges: DependencyEdges;
  readonly #anomalies: PlainAnomalies;
  readonly #uses: readonly OwnAccesses[];
  /**
   * `#next[key][n]` is the target of the rw edge from a read that saw n elements. It is the first committed transaction
   * that appended a later element, other than the transaction that appended the nth element.
   */
  readonly #next: readonly Int32Array[];
  /** `#updater[key][n]` is a transaction that read exactly the first n elements of the list and then appended to it. */
  readonly #updater: readonly Int32Array[];
  /**
   * For each key, the transactions that must precede every append that was never read. These are the writer of the last
   * element that was read (ww edge), and the readers of that element (rw edges).
   */
  readonly #last: Source[][];

  constructor(index: ListAppendIndex, edges: DependencyEdges, anomalies: PlainAnomalies) {
    this.#index = index;
    this.#edges = edges;
    this.#anomalies = anomalies;
    this.#uses = index.keys.map(() => new OwnAccesses());
    this.#updater = index.keys.map(({ at }) => new Int32Array(at.length + 1).fill(none));
    this.#last = index.keys.map(() => []);
    this.#next = index.keys.map((key, keyIndex) => this.#addWriteEdges(key, keyIndex));
    this.unobserved = this.#findUnobserved();
    const hasUnobserved = new Uint8Array(index.keys.length);
    for (const { key } of this.unobserved) hasUnobserved[key] = 1;
    this.#addReadEdges(hasUnobserved);
    for (const { key, writers } of this.unobserved) edges.addAll(this.#last[key]!, writers, key);
  }

  /** Adds a ww edge between each two consecutive committed writers of a key. Returns the key's row of `#next`. */
  #addWriteEdges(key: ListKey, keyIndex: number): Int32Array {
    const { at } = key;
    const next = new Int32Array(at.length + 1).fill(none);
    if (key.isAmbiguous) return next;
    let following = none;
    let afterThat = none;
    for (let place = at.length - 1; place >= 0; place--) {
      const writer = this.#index.committedWriter(at[place]!);
      next[place + 1] = writer === following && writer !== none ? afterThat : following;
      if (writer === none || writer === following) continue;
      if (following !== none) this.#edges.add(writer, following, ww, keyIndex);
      else this.#last[keyIndex]!.push({ vertex: writer, label: ww });
      afterThat = following;
      following = writer;
    }
    next[0] = following;
    if (key.firstAborted < at.length) this.#findDirtyUpdate(key);
    return next;
  }

  #findDirtyUpdate({ at, firstAborted, name }: ListKey): void {
    const aborted = this.#index.writer[at[firstAborted]!]!;
    for (let place = firstAborted + 1; place < at.length; place++) {
      const writer = this.#index.committedWriter(at[place]!);
      if (writer === none) continue;
      const sentence = (): string =>
        `T${writer} committed an append to key ${name} on top of one of T${aborted}, which was aborted`;
      this.#anomalies.add("dirty-update", [aborted, writer], sentence);
      return;
    }
  }

  #findUnobserved(): readonly Unobserved[] {
    const { appends, place, writer, committed, keyOfAppend, keys } = this.#index;
    const writers: number[][] = keys.map(() => []);
    for (let append = 0; append < appends; append++) {
      const transaction = writer[append]!;
      const key = keyOfAppend[append]!;
      if (place[append]! >= 0 || committed[transaction] === 0 || keys[key]!.isContradicted) continue;
      if (keys[key]!.isAmbiguous) continue;
      const ofKey = writers[key]!;
      if (ofKey.at(-1) !== transaction) ofKey.push(transaction);
    }
    return writers.flatMap((ofKey, key) => (ofKey.length === 0 ? [] : [{ key, writers: Int32Array.from(ofKey) }]));
  }

  #addReadEdges(hasUnobserved: Uint8Array): void {
    const { transactions, firstOperation, keyOfOperation } = this.#index;
    let append = 0;
    for (let at = 0; at < transactions.length; at++) {
      const { operations, status } = transactions[at]!;
      let place = firstOperation[at]!;
      for (const operation of operations) {
        const key = keyOfOperation[place++]!;
        if (operation.kind === "append") {
          if (status === "ok") this.#onAppend(at, key, append);
          append++;
        } else if (status === "ok" && operation.value !== undefined) {
          this.#onRead(at, key, operation.value ?? [], hasUnobserved[key] === 1);
        }
      }
    }
  }

  #useOf(transaction: number, key: number): OwnAccesses {
    const use = this.#uses[key]!;
    if (use.transaction !== transaction) use.reset(transaction);
    return use;
  }

  #onAppend(transaction: number, keyIndex: number, append: number): void {
    const use = this.#useOf(transaction, keyIndex);
    if (use.append === none && use.external >= 0) this.#checkLostUpdate(transaction, keyIndex, use.external);
    use.append = append;
  }

  /** Detects a lost update: two transactions read the same list, and both append to it. */
  #checkLostUpdate(transaction: number, keyIndex: number, length: number): void {
    const updater = this.#updater[keyIndex]!;
    if (length >= updater.length) return;
    const other = updater[length]!;
    updater[length] = transaction;
    if (other === none || other === transaction) return;
    const key = this.#index.keys[keyIndex]!;
    this.#anomalies.add(
      "lost-update",
      [other, transaction],
      () =>
        `T${other} and T${transaction} both read ${describe(key.longest.slice(0, length))} from key ${key.name} and then append to it`,
    );
  }

  #onRead(transaction: number, keyIndex: number, list: readonly TransactionValue[], hasUnobserved: boolean): void {
    const key = this.#index.keys[keyIndex]!;
    if (key.isAmbiguous) return this.#findAborted(transaction, key, list);
    const use = this.#useOf(transaction, keyIndex);
    const length = this.#externalLength(transaction, key, list, use);
    if (list.length > key.firstAborted || list.length > key.at.length) this.#findAborted(transaction, key, list);
    const last = length > 0 ? key.appendAt(list, length - 1) : none;
    const writer = this.#index.committedWriter(last);
    if (writer !== none) {
      this.#edges.add(writer, transaction, wr, keyIndex);
      if (this.#index.isIntermediate[last] === 1 && writer !== transaction)
        this.#reportIntermediateRead(transaction, key, list, length, writer);
    }
    if (length > key.at.length) return;
    const next = this.#next[keyIndex]![length]!;
    if (next !== none) this.#edges.add(transaction, next, rw, keyIndex);
    else if (hasUnobserved) this.#last[keyIndex]!.push({ vertex: transaction, label: rw });
  }

  /**
   * Returns the length of a list that a transaction read, not counting the transaction's own appends. If the list does
   * not end with exactly those appends, it reports both an `own-write` and an `internal` anomaly. It also reports
   * `internal` if the length differs from that of the transaction's previous read.
   */
  #externalLength(transaction: number, key: ListKey, list: readonly TransactionValue[], use: OwnAccesses): number {
    const { writer, previousOwn } = this.#index;
    let length = list.length;
    let own = use.append;
    let isInternal = true;
    for (; length > 0; length--) {
      const append = key.appendAt(list, length - 1);
      if (append === none || writer[append] !== transaction) break;
      if (append !== own) isInternal = false;
      own = own === none ? none : previousOwn[own]!;
    }
    if (own !== none || !isInternal) {
      const sentence = (): string =>
        `T${transaction} reads ${describe(list)} from key ${key.name}, which does not end with exactly its own appends so far`;
      this.#anomalies.add("own-write", [transaction], sentence);
    }
    if (own !== none || !isInternal || (use.external >= 0 && use.external !== length)) {
      this.#anomalies.add(
        "internal",
        [transaction],
        () =>
          `T${transaction} reads ${describe(list)} from key ${key.name}, which is not what it read or appended there before`,
      );
    }
    use.external = length;
    return length;
  }

  #findAborted(transaction: number, key: ListKey, list: readonly TransactionValue[]): void {
    const seen = new Set<TransactionValue>();
    for (const [place, value] of list.entries()) {
      const append = key.appendAt(list, place);
      if (append >= 0 && this.#index.isAborted(append)) {
        const writer = this.#index.writer[append]!;
        const sentence = (): string =>
          `T${transaction} observed T${writer}'s append of ${describe(value)} to key ${key.name}, and T${writer} was aborted`;
        this.#anomalies.add("G1a", [writer, transaction], sentence);
      }
      if (!key.appendOf.has(value)) {
        const sentence = (): string =>
          `T${transaction} reads ${describe(value)} from key ${key.name}, which was never appended`;
        this.#anomalies.add("unexpected-element", [transaction], sentence);
      } else if (seen.has(value) && key.appendOf.get(value) !== none) {
        const sentence = (): string =>
          `T${transaction} reads ${describe(value)} twice in one list from key ${key.name}`;
        this.#anomalies.add("duplicate-elements", [transaction], sentence);
      }
      seen.add(value);
    }
  }

  #reportIntermediateRead(
    transaction: number,
    { name }: ListKey,
    list: readonly TransactionValue[],
    length: number,
    writer: number,
  ): void {
    this.#anomalies.add(
      "G1b",
      [writer, transaction],
      () =>
        `T${transaction} observed T${writer}'s append of ${describe(list[length - 1])} to key ${name}, and T${writer} appended to it again`,
    );
  }

  /** Detects a fractured read: one append of a transaction is visible, but another is not (Bailis et al. 2014). */
  findFracturedReads(isConcerned: (transaction: number) => boolean): void {
    const { transactions } = this.#index;
    for (let at = 0; at < transactions.length; at++) {
      if (transactions[at]!.status !== "ok" || !isConcerned(at)) continue;
      const reads = this.#readsOf(at);
      for (const { writer, key } of reads) {
        if (writer === none || !isConcerned(writer)) continue;
        const fractured = reads.find((other) => other.key !== key && this.#misses(other.key, other.length, writer));
        if (fractured === undefined) continue;
        const [seen, missed] = [key, fractured.key].map((keyIndex) => this.#index.keys[keyIndex]!.name);
        const sentence = (): string =>
          `T${at} observed T${writer}'s append to key ${seen} and not its append to key ${missed}`;
        this.#anomalies.add("fractured-read", [writer, at], sentence);
        return;
      }
    }
  }

  /**
   * Summarizes each read of a transaction, ignoring the transaction's own appends: the length of the list, and the
   * committed transaction that appended its last element.
   */
  #readsOf(transaction: number): readonly { readonly key: number; readonly length: number; readonly writer: number }[] {
    const { transactions, keys, firstOperation, keyOfOperation, committed } = this.#index;
    return transactions[transaction]!.operations.flatMap((operation, place) => {
      if (operation.kind !== "read" || operation.value === undefined) return [];
      const keyIndex = keyOfOperation[firstOperation[transaction]! + place]!;
      if (keys[keyIndex]!.isAmbiguous) return [];
      const list = operation.value ?? [];
      let length = list.length;
      while (length > 0 && this.#writerAt(keys[keyIndex]!, list, length) === transaction) length--;
      const writer = length > 0 ? this.#writerAt(keys[keyIndex]!, list, length) : none;
      return [{ key: keyIndex, length, writer: writer !== none && committed[writer] === 1 ? writer : none }];
    });
  }

  #misses(keyIndex: number, length: number, writer: number): boolean {
    const { operations } = this.#index.transactions[writer]!;
    const { name, appendOf } = this.#index.keys[keyIndex]!;
    return operations.some(({ kind, key, value }) => {
      const append = kind === "append" && key === name ? appendOf.get(value as TransactionValue) : undefined;
      if (append === undefined || append === none) return false;
      const place = this.#index.place[append]!;
      return place < 0 ? !this.#index.keys[keyIndex]!.isContradicted : place >= length;
    });
  }

  /** Describes a dependency in one sentence. */
  explain({ from, to, label, key: keyIndex }: CycleStep): string {
    const key = this.#index.keys[keyIndex]!;
    if (label === wr) {
      return `T${to} observed T${from}'s append of ${this.#observed(from, to, keyIndex)} to key ${key.name}`;
    }
    const value = this.#valuesBy(to, keyIndex).at(-1);
    const appended = describe(value);
    if (label === rw) return `T${from} did not observe T${to}'s append of ${appended} to key ${key.name}`;
    // The appends of two transactions may alternate.
    const earlier = this.#valuesBy(from, keyIndex).findLast(
      (one) => this.#placeOf(key, one) < this.#placeOf(key, value),
    );
    const before = describe(earlier ?? this.#valuesBy(from, keyIndex).at(-1));
    return `T${to} appended ${appended} to key ${key.name} after T${from} appended ${before}`;
  }

  /** The values that a transaction appended to a key. */
  #valuesBy(transaction: number, keyIndex: number): readonly TransactionValue[] {
    const { name } = this.#index.keys[keyIndex]!;
    const { operations } = this.#index.transactions[transaction]!;
    const own = operations.filter(({ kind, key }) => kind === "append" && key === name);
    return own.map(({ value }) => value as TransactionValue);
  }

  /** A value that was never read comes after all others. */
  #placeOf({ longest }: ListKey, value: TransactionValue | undefined): number {
    const place = longest.indexOf(value as TransactionValue);
    return place < 0 ? Number.POSITIVE_INFINITY : place;
  }

  #observed(from: number, to: number, keyIndex: number): string {
    const key = this.#index.keys[keyIndex]!;
    const isFrom = (list: readonly TransactionValue[]): boolean => {
      let length = list.length;
      while (length > 0 && this.#writerAt(key, list, length) === to) length--;
      return length > 0 && this.#writerAt(key, list, length) === from;
    };
    for (const operation of this.#index.transactions[to]!.operations) {
      if (operation.kind !== "read" || operation.key !== key.name || !isFrom(operation.value ?? [])) continue;
      const list = operation.value ?? [];
      return describe(list.findLast((_, place) => this.#writerAt(key, list, place + 1) === from));
    }
    return "a value";
  }

  #writerAt(key: ListKey, list: readonly TransactionValue[], length: number): number {
    const append = key.appendAt(list, length - 1);
    return append === none ? none : this.#index.writer[append]!;
  }
}
