import Long from "long";
import type { Encodable } from "../../../src/service/server/frontends/etcd/schema/message-types.ts";
import { Random } from "../../chaos/harness/random.ts";

const bytes = (text: string): Uint8Array => Buffer.from(text, "latin1");

/** There are at most 12 keys, because etcd's sort is not stable for longer lists. */
const keys = ["\0", "a", "a\0", "a/1", "a/2", "ab", "b", "b\xff", "c", "\x80", "\xff", "\xff\xff"].map(bytes);
const values = ["", "1", "10", "2", "\0", "\xfe\xff", "long ".repeat(30)].map(bytes);
const leases = ["1", "2", "9007199254740991", "9007199254740992", "4611686018427387905", "-1", "-9223372036854775808"];
const extremes = [Long.MAX_VALUE, Long.MIN_VALUE, -1, -2, 2 ** 53];
const [none, unbounded] = [bytes(""), bytes("\0")];

type Keys = { readonly key: Uint8Array; readonly range_end?: Uint8Array };
type Operation = Encodable<"RequestOp">;

/** etcd panics if a put keeps the value or the lease of a key that an unbounded deletion of its transaction has removed. */
type Style = "keeps" | "deletes to the end";

/** Random messages of etcd's API, near the revisions that the servers have reached. */
export class RandomRequests {
  readonly random: Random;
  revision = 1;
  compacted = 0;
  /** The revisions that may have written a key twice. After a compaction there, etcd lacks an event, or exits. */
  readonly rewrites: Set<number> = new Set();
  /**
   * Whether the sender may lack rights. It then sends no `ignore_value`, no empty range and no empty transaction: for these,
   * quorate demands other rights than etcd.
   */
  isRestricted = false;
  readonly #permittedEnds = new Map<string, Uint8Array>();

  constructor(seed: number) {
    this.random = new Random(seed);
  }

  oneIn(count: number): boolean {
    return this.random.below(count) === 0;
  }

  some<T>(countMax: number, make: () => T): T[] {
    return Array.from({ length: this.random.below(countMax + 1) }, make);
  }

  /** Usually recent, and sometimes at the last compaction or in the future. */
  nearRevision(): number {
    const { random } = this;
    if (this.oneIn(8)) return Math.max(0, this.compacted - 1 + random.below(3));
    return Math.max(0, this.revision + 1 - random.below(random.pick([10, 40, 200])));
  }

  anyRevision(): number | Long {
    return this.oneIn(12) ? this.random.pick(extremes) : this.nearRevision();
  }

  lease(): Long {
    return Long.fromString(this.oneIn(30) ? "0" : this.random.pick(leases));
  }

  keys(): Keys {
    const { random } = this;
    const key = random.pick(keys);
    const end = this.oneIn(3) ? unbounded : random.pick(keys);
    const isEmpty = Buffer.compare(end, unbounded) !== 0 && Buffer.compare(end, key) <= 0;
    return this.oneIn(2) || (isEmpty && this.isRestricted) ? { key } : { key, range_end: end };
  }

  /** A role keeps one range for each first key. With several, etcd may add a permission twice instead of replacing it. */
  permitted(role: string): Keys {
    const key = this.random.pick(keys);
    const name = `${role} ${key}`;
    const end = this.#permittedEnds.get(name) ?? this.random.pick([none, none, unbounded, this.random.pick(keys)]);
    this.#permittedEnds.set(name, end);
    return { key, range_end: end };
  }

  range(): Encodable<"RangeRequest"> {
    const { random } = this;
    const filter = random.pick(["min_mod_revision", "max_mod_revision", "min_create_revision", "max_create_revision"]);
    return {
      ...(this.oneIn(4) ? { key: unbounded, range_end: unbounded } : this.keys()),
      limit: this.oneIn(20) ? random.pick(extremes) : random.pick([0, 0, 1, 3]),
      keys_only: this.oneIn(6),
      count_only: this.oneIn(10),
      serializable: this.oneIn(4),
      ...(this.oneIn(3) && { revision: this.anyRevision() }),
      ...(this.oneIn(4) && { [filter]: this.anyRevision() }),
      ...(this.oneIn(2) && { sort_target: random.below(5), sort_order: random.below(3) }),
    };
  }

  put(mayKeep = true): Encodable<"PutRequest"> {
    return {
      key: this.random.pick(keys),
      prev_kv: this.oneIn(2),
      ...(mayKeep && !this.isRestricted && this.oneIn(10)
        ? { ignore_value: true }
        : { value: this.random.pick(values) }),
      ...(mayKeep && this.oneIn(10) ? { ignore_lease: true } : this.oneIn(4) && { lease: this.lease() }),
    };
  }

  delete(): Encodable<"DeleteRangeRequest"> {
    return { ...this.keys(), prev_kv: this.oneIn(2) };
  }

  grant(): Encodable<"LeaseGrantRequest"> {
    const TTL = this.random.pick([7_200, 86_460, 9e9, 9e9 + 1, Long.MAX_VALUE]);
    return { ID: Long.fromString(this.random.pick(leases)), TTL };
  }

  watch(): Encodable<"WatchCreateRequest"> {
    const { random } = this;
    return {
      ...(this.oneIn(2) ? { key: random.pick([none, unbounded]), range_end: unbounded } : this.keys()),
      start_revision: random.pick([0, this.nearRevision(), this.nearRevision(), this.revision + 3]),
      ...(this.oneIn(30) && { start_revision: -1 }),
      prev_kv: this.oneIn(2),
      filters: random.pick([[], [], [], [0], [1], [0, 1]]),
      watch_id: random.pick([0, 0, 0, 1, 7, Long.MAX_VALUE]),
      fragment: this.oneIn(4),
    };
  }

  transaction(depth = 2, style: Style = this.random.pick(["keeps", "deletes to the end"])): Encodable<"TxnRequest"> {
    const operation = (): Operation => {
      if (depth > 0 && this.oneIn(5)) return { request_txn: this.transaction(depth - 1, style) };
      if (!this.oneIn(5))
        return this.oneIn(2) ? { request_put: this.put(style === "keeps") } : { request_range: this.range() };
      const request = this.delete();
      const isEndless = request.range_end?.length === 1 && request.range_end[0] === 0;
      return { request_delete_range: isEndless && style === "keeps" ? { ...request, range_end: none } : request };
    };
    return {
      compare: [...this.some(2, () => this.#compare()), ...(this.isRestricted ? [this.#compare()] : [])],
      success: this.some(4, operation),
      failure: this.some(2, operation),
    };
  }

  /** An operation with one flaw. Servers may differ in which of several they report. */
  invalid(): Operation {
    const { random } = this;
    const many = (count: number): Operation[] => Array(count).fill({ request_range: { key: keys[1] } });
    const outer = random.pick([1, 64, 127]);
    return random.pick<Operation>([
      { request_put: { ...this.put(), key: none } },
      { request_put: { key: keys[1], value: values[1], ignore_value: true } },
      { request_put: { key: keys[1], lease: 1, ignore_lease: true } },
      { request_range: { ...this.range(), key: none } },
      {
        request_range: { ...this.range(), ...random.pick([{ sort_order: 3 }, { sort_target: 5 }, { sort_order: -1 }]) },
      },
      { request_delete_range: { ...this.delete(), key: none } },
      { request_txn: { compare: [{ ...this.#compare(), key: none }] } },
      { request_txn: { failure: [{}] } },
      { request_txn: { failure: many(random.pick([128, 129])) } },
      {
        request_txn: {
          success: many(outer),
          failure: [{ request_txn: { success: many(128 - outer + random.below(2)) } }],
        },
      },
    ]);
  }

  #compare(): Encodable<"Compare"> {
    const { random } = this;
    const operands = [
      { version: this.oneIn(10) ? random.pick(extremes) : random.below(4) },
      { create_revision: this.oneIn(2) ? 0 : this.anyRevision() },
      { mod_revision: this.oneIn(2) ? 0 : this.anyRevision() },
      { value: random.pick(values) },
      { lease: this.oneIn(2) ? 0 : this.lease() },
    ];
    const target = random.below(5);
    return {
      ...this.keys(),
      result: random.below(4),
      target,
      ...(this.oneIn(10) ? random.pick(operands) : operands[target]),
    };
  }
}
