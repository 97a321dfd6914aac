import type { RecordedOperation } from "../formats/recorded-operation.ts";
import type { LogRecord } from "../models/log-records.ts";

/** A violation in a Kafka-style log, and the operations involved. */
export interface LogViolation {
  readonly sentence: string;
  readonly key: string;
  readonly operations: readonly RecordedOperation[];
}

export interface Observation {
  readonly record: LogRecord;
  readonly operation: RecordedOperation;
}

/** The last record that a consumer received from a log, and what may have moved the consumer since. */
export interface Position {
  readonly last: Observation;
  /** Whether the consumer may have returned to the beginning. */
  readonly mayRewind: boolean;
}

/** A client's last acknowledged send. Its later ones must get higher offsets. */
interface Floor {
  readonly offset: bigint;
  readonly operation: RecordedOperation;
}

const mayHaveHappened = ({ operation }: Observation): boolean => operation.outcome !== "fail";

const ascending = (a: bigint, b: bigint): number => (a < b ? -1 : a > b ? 1 : 0);

const listAt = (lists: Map<string, Observation[]>, value: string): Observation[] => {
  const list = lists.get(value) ?? [];
  lists.set(value, list);
  return list;
};

/** The observations of one log: the sends of each value, and the record at each offset. */
export class LogIndex {
  readonly #key: string;
  /** The sends that did not fail, in invocation order, and the same by value. */
  readonly #sends: Observation[] = [];
  readonly #sendsOf = new Map<string, Observation[]>();
  readonly #failed = new Map<string, Observation>();
  readonly #byOffset = new Map<bigint, Observation>();
  /** For each value, one observation per offset at which it appeared. */
  readonly #byValue = new Map<string, Observation[]>();
  readonly #polled = new Set<bigint>();
  /** Pairs of records that a client received one after the other, although their offsets are not adjacent. */
  readonly #neighbours: (readonly [Observation, Observation])[] = [];
  /** Offset ranges whose records an indeterminate poll may have consumed. */
  readonly gaps: (readonly [bigint, bigint])[] = [];

  constructor(key: string) {
    this.#key = key;
  }

  addSend(observation: Observation): LogViolation | undefined {
    if (!mayHaveHappened(observation)) return void this.#failed.set(observation.record.value, observation);
    this.#sends.push(observation);
    listAt(this.#sendsOf, observation.record.value).push(observation);
    return this.#place(observation);
  }

  /** Records and checks a polled record. `position` is undefined if the client was free to start at any offset. */
  addPolled(observation: Observation, position: Position | undefined): LogViolation | undefined {
    const { record, operation } = observation;
    const violation = this.#origin(observation) ?? this.#place(observation);
    this.#polled.add(record.offset!);
    if (violation !== undefined || position === undefined) return violation;
    const { last, mayRewind } = position;
    if (record.offset! > last.record.offset! + 1n) this.#neighbours.push([last, observation]);
    if (record.offset! > last.record.offset! || mayRewind) return undefined;
    const what = `a poll of process ${operation.process} shows offset ${record.offset} after ${last.record.offset}`;
    return this.violation(what, last.operation, operation);
  }

  /** The send that produced a polled record, if that is certain. */
  senderOf({ value, offset }: LogRecord): Observation | undefined {
    const sends = this.#sendsOf.get(value) ?? [];
    return sends.length === 1 ? sends[0] : sends.find(({ record }) => record.offset === offset);
  }

  /**
   * Finds a client whose sends are not in the log in their order. A send without an answer may arrive late, but not
   * before those that were acknowledged earlier.
   */
  reordered(): LogViolation | undefined {
    const lastOf = new Map<number, Floor>();
    const floors = new Map<Observation, Floor>();
    for (const send of this.#sends) {
      const { operation } = send;
      const offset = operation.outcome === "ok" ? this.#offsetOf(send) : undefined;
      const last = lastOf.get(operation.process);
      if (offset !== undefined) lastOf.set(operation.process, { offset, operation });
      if (last === undefined) continue;
      if (last.operation !== operation && last.operation.returnEvent! > operation.invokeEvent) continue;
      if (offset === undefined) floors.set(send, last);
      else if (last.offset >= offset) return this.#outOfOrder(operation, offset, last);
    }
    let violation: LogViolation | undefined;
    for (const value of this.#sendsOf.keys()) violation ??= this.#unexplained(value, floors);
    return violation;
  }

  /** Finds a lost write: an acknowledged record that no poll returned, although a later offset was polled. */
  lost(): LogViolation | undefined {
    let highest = -1n;
    for (const offset of this.#polled) if (offset > highest) highest = offset;
    const unseen = [...this.#byOffset].filter(([offset]) => offset < highest && !this.#polled.has(offset));
    const gaps = this.gaps.toSorted(([a], [b]) => ascending(b, a));
    let gapEnd = -1n;
    for (const [offset, { record, operation }] of unseen.sort(([a], [b]) => ascending(a, b))) {
      while (gaps.length > 0 && gaps.at(-1)![0] < offset) {
        const [, end] = gaps.pop()!;
        if (end > gapEnd) gapEnd = end;
      }
      if (offset < gapEnd) continue;
      const what = `${record.value} was sent to offset ${offset}, and no poll shows it, though one shows offset ${highest}`;
      return this.violation(what, operation);
    }
    return undefined;
  }

  /** Finds a record that a client skipped. Offsets may have gaps, so only offsets known to hold a record count. */
  skipped(): LogViolation | undefined {
    const offsets = [...this.#byOffset.keys()].sort(ascending);
    const following = new Map(offsets.map((offset, at) => [offset, offsets[at + 1]!]));
    for (const [last, { record, operation }] of this.#neighbours) {
      const expected = following.get(last.record.offset!)!;
      if (expected === record.offset) continue;
      const what = `a poll of process ${operation.process} skips offset ${expected}: it shows ${record.offset} after ${last.record.offset}`;
      return this.violation(what, this.#byOffset.get(expected)!.operation, last.operation, operation);
    }
    return undefined;
  }

  /** The number of records of committed operations that no poll returned. */
  unseen(isCommitted: (operation: RecordedOperation) => boolean): number {
    let count = 0;
    for (const [value, sends] of this.#sendsOf) {
      const places = (this.#byValue.get(value) ?? []).map(({ record }) => record.offset!);
      const committed = sends.filter(({ operation }) => isCommitted(operation)).length;
      count += Math.max(committed, places.length) - places.filter((offset) => this.#polled.has(offset)).length;
    }
    return count;
  }

  violation(what: string, ...operations: readonly RecordedOperation[]): LogViolation {
    return { sentence: `in log ${this.#key} ${what}`, key: this.#key, operations: [...new Set(operations)] };
  }

  #outOfOrder(operation: RecordedOperation, offset: bigint, last: Floor): LogViolation {
    const what = `a send of process ${operation.process} got offset ${offset} after its last one got ${last.offset}`;
    return this.violation(what, last.operation, operation);
  }

  /** Each record whose offset no acknowledgement names needs a send of its own, early enough in time and in the log. */
  #unexplained(value: string, floors: ReadonlyMap<Observation, Floor>): LogViolation | undefined {
    const all = this.#sendsOf.get(value)!;
    const sends = all.filter(({ record }) => record.offset === undefined);
    if (sends.length === 0) return undefined;
    const named = new Set(all.map(({ record }) => record.offset));
    const polls = (this.#byValue.get(value) ?? []).filter(({ record }) => !named.has(record.offset));
    polls.sort((a, b) => a.operation.returnEvent! - b.operation.returnEvent!);
    for (const [at, { operation }] of polls.entries()) {
      const sender = sends[at]!.operation;
      if (sender.invokeEvent > operation.returnEvent!)
        return this.violation(`a poll shows ${value} before it was sent`, operation, sender);
    }
    const floorOf = (send: Observation): bigint => floors.get(send)?.offset ?? -1n;
    sends.sort((a, b) => ascending(floorOf(a), floorOf(b)));
    const offsets = polls.map(({ record }) => record.offset!).sort(ascending);
    const at = offsets.findIndex((offset, at) => floors.has(sends[at]!) && offset <= floorOf(sends[at]!));
    return at < 0 ? undefined : this.#outOfOrder(sends[at]!.operation, offsets[at]!, floors.get(sends[at]!)!);
  }

  /** The offset of a send, from its acknowledgement or else from the polls. */
  #offsetOf({ record: { offset, value } }: Observation): bigint | undefined {
    return (
      offset ?? (this.#sendsOf.get(value)!.length === 1 ? this.#byValue.get(value)?.[0]?.record.offset : undefined)
    );
  }

  /** Checks that a polled value has a send that did not fail and was invoked before the poll completed. */
  #origin({ record, operation }: Observation): LogViolation | undefined {
    const { value } = record;
    const send = this.senderOf(record) ?? this.#sendsOf.get(value)?.[0];
    if (send === undefined) {
      const failed = this.#failed.get(value);
      if (failed === undefined) return this.violation(`a poll shows ${value}, which no client sent`, operation);
      return this.violation(`a poll shows ${value}, whose send failed`, failed.operation, operation);
    }
    const isEarlier =
      send.operation === operation
        ? send.record.part < record.part
        : send.operation.invokeEvent <= operation.returnEvent!;
    return isEarlier
      ? undefined
      : this.violation(`a poll shows ${value} before it was sent`, operation, send.operation);
  }

  /** Checks that each offset holds only one record, and that a value is in the log no more often than it was sent. */
  #place(observation: Observation): LogViolation | undefined {
    const { offset, value } = observation.record;
    if (offset === undefined) return undefined;
    const existing = this.#byOffset.get(offset);
    if (existing !== undefined) {
      // All sends are added before the first poll.
      if (existing.record.value === value && this.#sends.at(-1) !== observation) return undefined;
      const what = `offset ${offset} holds ${existing.record.value} and ${value}`;
      return this.violation(what, existing.operation, observation.operation);
    }
    this.#byOffset.set(offset, observation);
    const places = listAt(this.#byValue, value);
    if (places.push(observation) <= (this.#sendsOf.get(value)?.length ?? 0)) return undefined;
    const { record, operation } = places[0]!;
    return this.violation(
      `the value ${value} is at offsets ${record.offset} and ${offset}`,
      operation,
      observation.operation,
    );
  }
}
