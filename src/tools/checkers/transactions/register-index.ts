import { describe } from "../../../model/plain/plain.ts";
import type { Key } from "../specifications/key-value.ts";
import type { PlainAnomalies } from "./anomaly.ts";
import type { Committed } from "./order-edges.ts";
import type { RegisterTransaction, TransactionValue } from "./transaction.ts";

/** An absent or ambiguous version. Also used for "no transaction". */
export const noVersion = -1;

/** A summary of what one transaction did to one key. It leaves out reads of the transaction's own writes. */
export interface RegisterUse {
  readonly transaction: number;
  readonly key: number;
  /**
   * The versions that the transaction read, other than its own. There are several only if its reads were not
   * repeatable.
   */
  readonly read: readonly number[];
  /** The versions that the transaction read before it first wrote the key. */
  readonly readFirst: readonly number[];
  /** The last version that the transaction wrote, or `noVersion`. */
  readonly wrote: number;
}

export interface RegisterKey {
  readonly name: Key;
  /** The write of each value; `noVersion` if the value was written twice. */
  readonly writeOf: Map<TransactionValue, number>;
}

/** The accesses of the current transaction to one key so far. */
interface PartialUse {
  read: number[];
  readFirst: number[];
  seen: TransactionValue | null | undefined;
  write: number;
}

/**
 * Lookup tables for a register history. Building them also detects most anomalies that are not cycles. Versions are
 * numbered: with w writes in the history, version i < w is the ith write, and version w + k is the initial value of key
 * k.
 */
export class RegisterIndex {
  readonly transactions: readonly RegisterTransaction[];
  readonly keys: RegisterKey[] = [];
  /** `writer`, `keyOfWrite` and `valueOf` are indexed by write. */
  readonly writer: number[] = [];
  readonly keyOfWrite: number[] = [];
  readonly valueOf: TransactionValue[] = [];
  /** For each write, whether its transaction later overwrites it. */
  readonly isIntermediate: boolean[] = [];
  readonly uses: RegisterUse[] = [];
  readonly committed: Committed;
  ambiguity: string | undefined;
  readonly #anomalies: PlainAnomalies;
  readonly #keyNumbers = new Map<Key, number>();

  /** @param isReadCommitted Whether an indeterminate transaction counts as committed once one of its writes is read. */
  constructor(transactions: readonly RegisterTransaction[], anomalies: PlainAnomalies, isReadCommitted: boolean) {
    this.transactions = transactions;
    this.#anomalies = anomalies;
    this.committed = Uint8Array.from(transactions, ({ status }) => (status === "ok" ? 1 : 0));
    for (let at = 0; at < transactions.length; at++) this.#addWrites(at);
    for (let at = 0; at < transactions.length; at++) this.#addUses(at);
    for (const { transaction, read } of isReadCommitted ? this.uses : []) {
      if (transactions[transaction]!.status === "ok") for (const version of read) this.#commitObserved(version);
    }
  }

  /** The number of versions. */
  get versions(): number {
    return this.writer.length + this.keys.length;
  }

  /** The initial version of a key. */
  initialOf(key: number): number {
    return this.writer.length + key;
  }

  /** The transaction that wrote a version; `noVersion` if the version is initial or uncommitted. */
  writerOf(version: number): number {
    const writer = this.writer[version];
    return version >= 0 && writer !== undefined && this.committed[writer] === 1 ? writer : noVersion;
  }

  /** The committed writes that their own transaction did not overwrite. */
  installed(): readonly number[] {
    const installed: number[] = [];
    for (let write = 0; write < this.writer.length; write++) {
      if (this.committed[this.writer[write]!] === 1 && this.isIntermediate[write] !== true) installed.push(write);
    }
    return installed;
  }

  #commitObserved(version: number): void {
    const writer = this.writer[version];
    if (version >= 0 && writer !== undefined && this.transactions[writer]!.status === "info")
      this.committed[writer] = 1;
  }

  #numberOf(name: Key): number {
    return this.#keyNumbers.getOrInsertComputed(name, () => this.keys.push({ name, writeOf: new Map() }) - 1);
  }

  #addWrites(transaction: number): void {
    const last = new Map<number, number>();
    for (const operation of this.transactions[transaction]!.operations) {
      const key = this.#numberOf(operation.key);
      if (operation.kind !== "write") continue;
      const { name, writeOf } = this.keys[key]!;
      const write = this.writer.push(transaction) - 1;
      this.keyOfWrite.push(key);
      this.valueOf.push(operation.value);
      const before = last.get(key);
      if (before !== undefined) this.isIntermediate[before] = true;
      last.set(key, write);
      const other = writeOf.get(operation.value);
      writeOf.set(operation.value, other === undefined ? write : noVersion);
      if (other !== undefined) {
        this.ambiguity ??= `${describe(operation.value)} is written twice to key ${name}, so its writer is ambiguous`;
      }
    }
  }

  #addUses(transaction: number): void {
    const { operations, status } = this.transactions[transaction]!;
    const partial = new Map<number, PartialUse>();
    let write = this.#firstWriteOf(transaction);
    for (const operation of operations) {
      const key = this.#numberOf(operation.key);
      const use = partial.getOrInsertComputed(key, () => ({
        read: [],
        readFirst: [],
        seen: undefined,
        write: noVersion,
      }));
      if (operation.kind === "write") {
        use.seen = operation.value;
        use.write = write++;
      } else if (status === "ok" && operation.value !== undefined) this.#read(transaction, key, operation.value, use);
    }
    if (status === "fail") return;
    for (const [key, { read, readFirst, write: wrote }] of partial) {
      this.uses.push({ transaction: transaction, key, read, readFirst, wrote });
    }
  }

  #nextWrite = 0;

  #firstWriteOf(transaction: number): number {
    while (this.#nextWrite < this.writer.length && this.writer[this.#nextWrite]! < transaction) this.#nextWrite++;
    return this.#nextWrite;
  }

  #read(transaction: number, number: number, value: TransactionValue | null, use: PartialUse): void {
    const { name } = this.keys[number]!;
    if (use.seen !== undefined && use.seen !== value) {
      const [seen, before] = [value, use.seen].map((one) => describe(one));
      const sentence = (): string =>
        `T${transaction} reads ${seen} from key ${name}, where it had read or written ${before} before`;
      this.#anomalies.add("internal", [transaction], sentence);
    }
    const isOwn = use.write !== noVersion && this.valueOf[use.write] === value;
    if (use.write !== noVersion && !isOwn) {
      const [seen, wrote] = [value, this.valueOf[use.write]].map((one) => describe(one));
      const sentence = (): string => `T${transaction} reads ${seen} from key ${name}, after it wrote ${wrote} there`;
      this.#anomalies.add("own-write", [transaction], sentence);
    }
    use.seen = value;
    if (isOwn) return;
    const version = value === null ? this.initialOf(number) : this.keys[number]!.writeOf.get(value);
    if (version === undefined) {
      const sentence = (): string =>
        `T${transaction} reads ${describe(value)} from key ${name}, which was never written`;
      this.#anomalies.add("unexpected-element", [transaction], sentence);
    } else if (version !== noVersion) this.#observe(transaction, number, version, use);
  }

  #observe(transaction: number, number: number, version: number, use: PartialUse): void {
    const writer = this.writer[version];
    const { name } = this.keys[number]!;
    const value = describe(this.valueOf[version]);
    if (writer === transaction) {
      const sentence = (): string => `T${transaction} reads ${value} from key ${name} before it writes it`;
      for (const kind of ["internal", "own-write"] as const) this.#anomalies.add(kind, [transaction], sentence);
      return;
    }
    if (!use.read.includes(version)) use.read.push(version);
    if (use.write === noVersion && !use.readFirst.includes(version)) use.readFirst.push(version);
    if (writer === undefined) return;
    const what = (): string => `T${writer}'s write of ${value} to key ${name}`;
    if (this.transactions[writer]!.status === "fail") {
      this.#anomalies.add(
        "G1a",
        [writer, transaction],
        () => `T${transaction} observed ${what()}, and T${writer} was aborted`,
      );
      if (this.#writesLater(transaction, number)) {
        const sentence = (): string =>
          `T${transaction} committed a write on top of ${what()}, and T${writer} was aborted`;
        this.#anomalies.add("dirty-update", [writer, transaction], sentence);
      }
    } else if (this.isIntermediate[version] === true) {
      this.#anomalies.add(
        "G1b",
        [writer, transaction],
        () => `T${transaction} observed ${what()}, and T${writer} wrote it again`,
      );
    }
  }

  #writesLater(transaction: number, number: number): boolean {
    const { name } = this.keys[number]!;
    return this.transactions[transaction]!.operations.some(({ kind, key }) => kind === "write" && key === name);
  }
}
