import { firstWhere } from "../consistency/first-where.ts";
import type { Deadline } from "../deadline.ts";
import type { RecordedOperation } from "../formats/recorded-operation.ts";
import { listAt } from "../list-at.ts";
import type { LogRecord } from "../models/log-records.ts";
import { processText } from "../process-text.ts";
import {
  ascending,
  type Candidates,
  type Floor,
  findReordered,
  floorsOf,
  matchByFloor,
  matchInTurn,
  type Observation,
  precedes,
  type Senders,
} from "./log-senders.ts";

/** A violation in a Kafka-style log, and the operations involved. */
export interface LogViolation {
  readonly sentence: string;
  readonly key: string;
  readonly operations: readonly RecordedOperation[];
}

/** The last record that a consumer received from a log, and what may have moved the consumer since. */
export interface Position {
  readonly last: Observation;
  /** Whether the consumer may have returned to the beginning. */
  readonly mayRewind: boolean;
}

const mayHaveHappened = ({ operation }: Observation): boolean => operation.outcome !== "fail";

/** The observations of one log: the sends of each value, and the record at each offset. */
export class LogIndex {
  readonly #key: string;
  readonly #deadline: Deadline;
  /** The sends that did not fail, in invocation order. `#sendsOf` groups them by value. */
  readonly #sends: Observation[] = [];
  readonly #sendsOf = new Map<string, Observation[]>();
  /**
   * `#named` holds the sends whose acknowledgement gives an offset, keyed by that offset. `#unnamedOf` groups the other
   * sends by value.
   */
  readonly #named = new Map<bigint, Observation>();
  readonly #unnamedOf = new Map<string, Observation[]>();
  readonly #failed = new Map<string, Observation>();
  readonly #byOffset = new Map<bigint, Observation>();
  /** For each value, one observation per offset at which it appeared. */
  readonly #byValue = new Map<string, Observation[]>();
  /** For each polled offset, the poll that returned first. */
  readonly #polled = new Map<bigint, Observation>();
  /** Pairs of records that a client received one after the other, although their offsets are not adjacent. */
  readonly #neighbours: (readonly [Observation, Observation])[] = [];
  /** The first records of polls from a known offset. `from` is undefined for the beginning of the log. */
  readonly #firsts: { readonly first: Observation; readonly from: bigint | undefined }[] = [];

  constructor(key: string, deadline: Deadline) {
    this.#key = key;
    this.#deadline = deadline;
  }

  addSend(observation: Observation): LogViolation | undefined {
    this.#deadline.tick();
    if (!mayHaveHappened(observation)) return void this.#failed.set(observation.record.value, observation);
    this.#sends.push(observation);
    listAt(this.#sendsOf, observation.record.value).push(observation);
    const { offset, value } = observation.record;
    if (offset === undefined) listAt(this.#unnamedOf, value).push(observation);
    else this.#named.set(offset, observation);
    return this.#place(observation);
  }

  /** Records and checks a polled record. `position` is undefined if the client was free to start at any offset. */
  addPolled(observation: Observation, position: Position | undefined): LogViolation | undefined {
    const { record, operation } = observation;
    this.#deadline.tick();
    const violation = this.#origin(observation) ?? this.#place(observation);
    const first = this.#polled.get(record.offset!)?.operation;
    if (first === undefined || operation.returnEvent! < first.returnEvent!)
      this.#polled.set(record.offset!, observation);
    if (violation !== undefined || position === undefined) return violation;
    const { last, mayRewind } = position;
    if (record.offset! > last.record.offset! + 1n) this.#neighbours.push([last, observation]);
    if (record.offset! > last.record.offset! || mayRewind) return undefined;
    const what = `a poll of ${processText(operation.process)} shows offset ${record.offset} after ${last.record.offset}`;
    return this.violation(what, last.operation, operation);
  }

  /** Records the first record of a poll from the offset `from`, or else from the beginning. */
  addFirst(first: Observation, from: bigint | undefined): void {
    if (first.record.offset !== from) this.#firsts.push({ first, from });
  }

  /** The send that produced a polled record, if that is certain. */
  senderOf({ value, offset }: LogRecord): Observation | undefined {
    const named = this.#named.get(offset!);
    const sends = this.#unnamedOf.get(value);
    return named?.record.value === value ? named : sends?.length === 1 ? sends[0] : undefined;
  }

  /** Finds a client whose sends are not in the log in their order, or a record that no send can have produced. */
  reordered(): LogViolation | undefined {
    const offsets = this.#offsetsOf(new Map());
    const floors = floorsOf(this.#sends, offsets);
    const send = findReordered(offsets, floors);
    if (send !== undefined) return this.#outOfOrder(send.operation, offsets.get(send)!, floors.get(send)!);
    for (const { sends, records } of this.ambiguous()) {
      const { unmatched, spare } = matchByFloor(sends, records, floors);
      if (unmatched === undefined) continue;
      const { record, operation } = unmatched;
      if (spare !== undefined) return this.#outOfOrder(spare.operation, record.offset!, floors.get(spare)!, operation);
      const late = sends.find((one) => one.operation.invokeEvent > operation.returnEvent!)!;
      return this.violation(`a poll shows the value ${record.value} before it was sent`, operation, late.operation);
    }
    return undefined;
  }

  /** The values for which it is ambiguous which send produced which polled record, each with its sends and records. */
  ambiguous(): readonly Candidates[] {
    return [...this.#unnamedOf]
      .filter(([, sends]) => sends.length > 1)
      .map(([value, sends]) => ({ sends, records: this.#unnamedRecords(value) }))
      .filter(({ records }) => records.length > 0);
  }

  /** Whether each client's sends keep their order if the senders are as guessed. */
  keepsOrder(guessed: Senders): boolean {
    const offsets = this.#offsetsOf(guessed);
    return findReordered(offsets, floorsOf(this.#sends, offsets)) === undefined;
  }

  /**
   * Guesses the sender of each ambiguous record, so that each client's sends keep their order. If the candidate sends
   * all timed out and none is a transaction, `matchByFloor` is sure to find a valid assignment. Call this only after
   * `reordered` has found no violation.
   */
  guessSenders(): Senders | undefined {
    const ambiguous = this.ambiguous();
    if (ambiguous.length === 0) return new Map();
    const offsets = this.#offsetsOf(new Map());
    const floors = floorsOf(this.#sends, offsets);
    const byFloor = new Map(
      ambiguous.flatMap(({ sends, records }) => [...matchByFloor(sends, records, floors).senders]),
    );
    const ordered = [byFloor, matchInTurn(this.#sends, ambiguous, offsets) ?? byFloor].filter((senders) =>
      this.keepsOrder(senders),
    );
    const unseen = (senders: Senders): number => this.unseen(({ outcome }) => outcome === "ok", senders);
    return ordered.sort((a, b) => unseen(a) - unseen(b))[0];
  }

  /**
   * Finds a lost write: an acknowledged record that no poll returned, although a later offset was polled. A record that
   * a poll without an answer may have taken is not known to be lost.
   */
  lost(mayBeTaken: (send: Observation) => boolean): LogViolation | undefined {
    let highest = -1n;
    for (const offset of this.#polled.keys()) if (offset > highest) highest = offset;
    const unseen = [...this.#byOffset].filter(([offset]) => offset < highest && !this.#polled.has(offset));
    for (const [offset, { record, operation }] of unseen.sort(([a], [b]) => ascending(a, b))) {
      if (mayBeTaken({ record, operation })) continue;
      const what = `the value ${record.value} was sent to offset ${offset}, and no poll shows it, though one shows offset ${highest}`;
      return this.violation(what, operation, this.#polled.get(highest)!.operation);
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
      const what = `a poll of ${processText(operation.process)} skips offset ${expected}: it shows ${record.offset} after ${last.record.offset}`;
      return this.violation(what, this.#byOffset.get(expected)!.operation, last.operation, operation);
    }
    return undefined;
  }

  /** Finds a poll whose first record lies beyond one that it had asked for. */
  startedLate(): LogViolation | undefined {
    const offsets = this.#firsts.length === 0 ? [] : [...this.#byOffset.keys()].sort(ascending);
    for (const { first, from } of this.#firsts) {
      const { record, operation } = first;
      const expected = offsets[from === undefined ? 0 : firstWhere(offsets, (offset) => offset >= from)];
      if (expected === undefined || expected >= record.offset!) continue;
      const start = from === undefined ? "the beginning" : `offset ${from}`;
      const what = `a poll of ${processText(operation.process)} from ${start} skips offset ${expected}: its first record has offset ${record.offset}`;
      return this.violation(what, this.#byOffset.get(expected)!.operation, operation);
    }
    return undefined;
  }

  /** The number of records of committed operations that no poll returned. */
  unseen(isCommitted: (operation: RecordedOperation) => boolean, guessed: Senders): number {
    const offsets = this.#offsetsOf(guessed);
    return this.#sends.filter((send) => isCommitted(send.operation) && !this.#polled.has(offsets.get(send)!)).length;
  }

  violation(what: string, ...operations: readonly RecordedOperation[]): LogViolation {
    return { sentence: `in log ${this.#key}, ${what}`, key: this.#key, operations: [...new Set(operations)] };
  }

  #outOfOrder(
    operation: RecordedOperation,
    offset: bigint,
    last: Floor,
    ...polls: readonly RecordedOperation[]
  ): LogViolation {
    const what = `a send of ${processText(operation.process)} got offset ${offset} after its last one got ${last.offset}`;
    // An offset that no acknowledgement names is known from a poll.
    const sources = [last.offset, offset].flatMap((one) => this.#byOffset.get(one)?.operation ?? []);
    return this.violation(what, last.operation, operation, ...sources, ...polls);
  }

  /**
   * Finds the records that have this value and whose offset appears in no acknowledgement. Returns the first poll of
   * each.
   */
  #unnamedRecords(value: string): readonly Observation[] {
    const offsets = (this.#byValue.get(value) ?? []).map(({ record }) => record.offset!);
    return offsets.filter((offset) => !this.#named.has(offset)).map((offset) => this.#polled.get(offset)!);
  }

  /** The offsets of the sends: from their acknowledgements, from the polls if that is certain, or as guessed. */
  #offsetsOf(guessed: Senders): ReadonlyMap<Observation, bigint> {
    this.#deadline.spend(1 + this.#sends.length);
    const offsets = new Map<Observation, bigint>();
    for (const senders of [this.#named, guessed]) for (const [offset, send] of senders) offsets.set(send, offset);
    for (const [value, sends] of this.#unnamedOf)
      for (const { record } of sends.length === 1 ? this.#unnamedRecords(value) : [])
        offsets.set(sends[0]!, record.offset!);
    return offsets;
  }

  /** Checks that a polled value has a send that did not fail and was invoked before the poll completed. */
  #origin({ record, operation }: Observation): LogViolation | undefined {
    const { value } = record;
    const send = this.senderOf(record) ?? this.#sendsOf.get(value)?.[0];
    if (send === undefined) {
      const failed = this.#failed.get(value);
      if (failed === undefined)
        return this.violation(`a poll shows the value ${value}, which no client sent`, operation);
      return this.violation(`a poll shows the value ${value}, whose send failed`, failed.operation, operation);
    }
    // If there are several possible senders, `reordered` checks that one of them is early enough.
    const isAmbiguous = this.senderOf(record) === undefined;
    return isAmbiguous || precedes(send, { record, operation })
      ? undefined
      : this.violation(`a poll shows the value ${value} before it was sent`, operation, send.operation);
  }

  /** Checks that each offset holds only one record, and that a value is in the log no more often than it was sent. */
  #place(observation: Observation): LogViolation | undefined {
    const { offset, value } = observation.record;
    if (offset === undefined) return undefined;
    const existing = this.#byOffset.get(offset);
    if (existing !== undefined) {
      // Seeing the same record again is fine for a poll, but not for a send. All sends are added before the first poll,
      // so `observation` is a send if it is the last entry of `#sends`.
      if (existing.record.value === value && this.#sends.at(-1) !== observation) return undefined;
      const what = `offset ${offset} holds two records, with the values ${existing.record.value} and ${value}`;
      return this.violation(what, existing.operation, observation.operation);
    }
    this.#byOffset.set(offset, observation);
    const places = listAt(this.#byValue, value);
    places.push(observation);
    if (places.length <= (this.#sendsOf.get(value)?.length ?? 0)) return undefined;
    const { record, operation } = places[0]!;
    return this.violation(
      `the value ${value} is at offsets ${record.offset} and ${offset}`,
      operation,
      observation.operation,
    );
  }
}
