/*
 * Works out which send produced which record of one log. This is ambiguous if a value was sent more than once and the
 * offsets of those sends are unknown.
 */

import { firstWhere } from "../consistency/first-where.ts";
import type { RecordedOperation } from "../formats/recorded-operation.ts";
import type { LogRecord } from "../models/log-records.ts";

/** A record that an operation sent or polled. */
export interface Observation {
  readonly record: LogRecord;
  readonly operation: RecordedOperation;
}

/** A lower bound on the offset of a send: the highest offset among the sends that must come before it in the log. */
export interface Floor {
  readonly offset: bigint;
  readonly operation: RecordedOperation;
}

/**
 * The two sides of an ambiguous matching for one value. `sends` holds the sends without a known offset, in invocation
 * order. `records` holds the first poll of each record that has no known sender.
 */
export interface Candidates {
  readonly sends: readonly Observation[];
  readonly records: readonly Observation[];
}

/** The send of the record at each offset. */
export type Senders = ReadonlyMap<bigint, Observation>;
type Offsets = ReadonlyMap<Observation, bigint>;
type Floors = ReadonlyMap<Observation, Floor>;

export const ascending = (a: bigint, b: bigint): number => (a < b ? -1 : a > b ? 1 : 0);

const byOffset = (a: Observation, b: Observation): number => ascending(a.record.offset!, b.record.offset!);

/** Whether a send is early enough for a poll to show it. */
export const precedes = (send: Observation, { record, operation }: Observation): boolean =>
  send.operation === operation ? send.record.part < record.part : send.operation.invokeEvent <= operation.returnEvent!;

const higher = (a: Floor | undefined, b: Floor | undefined): Floor | undefined =>
  a === undefined || (b !== undefined && b.offset > a.offset) ? b : a;

/**
 * Computes the floor of each send. A send must come after the sends that were acknowledged to its client before it
 * began, and after the earlier sends of its own transaction. An unanswered send may arrive late, so it sets no floor
 * for other operations.
 */
export const floorsOf = (sends: readonly Observation[], offsets: Offsets): Floors => {
  const floors = new Map<Observation, Floor>();
  const clients = new Map<number, { floor: Floor | undefined; pending: readonly Floor[] }>();
  let previous: Floor | undefined;
  for (const send of sends) {
    const { operation } = send;
    const client = clients.getOrInsertComputed(operation.process, () => ({ floor: undefined, pending: [] }));
    const isPending = (other: Floor): boolean => other.operation.returnEvent! > operation.invokeEvent;
    for (const other of client.pending) if (!isPending(other)) client.floor = higher(client.floor, other);
    const floor = higher(client.floor, previous?.operation === operation ? previous : undefined);
    if (floor !== undefined) floors.set(send, floor);
    const offset = offsets.get(send);
    if (offset === undefined) continue;
    previous = { offset, operation };
    if (operation.outcome === "ok")
      client.pending = [
        ...client.pending.filter((other) => isPending(other) && other.operation !== operation),
        previous,
      ];
  }
  return floors;
};

/** Finds a send whose offset is not greater than its floor. */
export const findReordered = (offsets: Offsets, floors: Floors): Observation | undefined => {
  for (const [send, floor] of floors) if (offsets.has(send) && offsets.get(send)! <= floor.offset) return send;
  return undefined;
};

interface Matching {
  readonly senders: Senders;
  /**
   * If the matching fails, `unmatched` is the record that got no send. `spare` is a send that was early enough for that
   * record, but whose floor is too high.
   */
  readonly unmatched?: Observation;
  readonly spare?: Observation | undefined;
}

/**
 * Matches each record with a different send, if possible. The send must have begun before the record's poll returned,
 * and its floor must be below the record's offset.
 *
 * Records are matched in the order of their polls, so a send that is early enough for one record is early enough for
 * all remaining ones. Each record takes the send with the highest floor that fits, because that send fits the fewest
 * other records.
 */
export const matchByFloor = (
  sends: readonly Observation[],
  records: readonly Observation[],
  floors: Floors,
): Matching => {
  const senders = new Map<bigint, Observation>();
  const free: Observation[] = [];
  const countBelow = (offset: bigint): number =>
    firstWhere(free, (send) => floors.has(send) && floors.get(send)!.offset >= offset);
  let next = 0;
  for (const poll of records.toSorted(
    (a, b) => a.operation.returnEvent! - b.operation.returnEvent! || byOffset(a, b),
  )) {
    for (; next < sends.length && sends[next]!.operation.invokeEvent <= poll.operation.returnEvent!; next++) {
      const floor = floors.get(sends[next]!);
      free.splice(floor === undefined ? 0 : countBelow(floor.offset), 0, sends[next]!);
    }
    const count = countBelow(poll.record.offset!);
    if (count === 0) return { senders, unmatched: poll, spare: free[0] };
    senders.set(poll.record.offset!, free.splice(count - 1, 1)[0]!);
  }
  return { senders };
};

/** For each record, `matchInTurn` considers at most this many acknowledged sends and this many unacknowledged ones. */
const triesMax = 32;

/**
 * A heuristic matching for histories with acknowledged sends. An acknowledged send constrains the offsets of its
 * client's other sends.
 *
 * The records are matched in offset order. Each record prefers the send with the lowest upper bound on its offset. That
 * bound is the next known offset among the sends of the same client. Ties go to the earliest acknowledged send.
 */
export const matchInTurn = (
  all: readonly Observation[],
  ambiguous: readonly Candidates[],
  known: Offsets,
): Senders | undefined => {
  const offsets = new Map(known);
  const before = new Map<Observation, Observation | undefined>();
  const last = new Map<number, Observation>();
  for (const send of all) {
    before.set(send, last.get(send.operation.process));
    if (send.operation.outcome === "ok") last.set(send.operation.process, send);
  }
  const limits = new Map<Observation | undefined, bigint | undefined>();
  for (const send of all.toReversed())
    if (send.operation.outcome === "ok") limits.set(before.get(send), known.get(send) ?? limits.get(send));
  const isAcknowledged = (send: Observation): boolean => send.operation.outcome === "ok";
  const urgency = (a: Observation, b: Observation): number =>
    Number(limits.get(b) !== undefined) - Number(limits.get(a) !== undefined) ||
    ascending(limits.get(a) ?? 0n, limits.get(b) ?? 0n);
  const stacksOf = (sends: readonly Observation[]): readonly Observation[][] =>
    [true, false].map((is) => sends.filter((send) => isAcknowledged(send) === is).reverse());
  const free = new Map(ambiguous.map(({ sends }) => [sends[0]!.record.value, stacksOf(sends)]));
  const senders = new Map<bigint, Observation>();
  for (const poll of ambiguous.flatMap(({ records }) => records).sort(byOffset)) {
    const offset = poll.record.offset!;
    const stacks = free.get(poll.record.value)!;
    const isDue = (send: Observation): boolean =>
      precedes(send, poll) && (before.get(send) === undefined || (offsets.get(before.get(send)!) ?? offset) < offset);
    const [send] = stacks.flatMap((sends) => sends.slice(-triesMax).filter(isDue).reverse()).sort(urgency);
    if (send === undefined) return undefined;
    const sends = stacks[isAcknowledged(send) ? 0 : 1]!;
    sends.splice(sends.lastIndexOf(send), 1);
    offsets.set(send, offset);
    senders.set(offset, send);
  }
  return senders;
};

/** The number of ways to match each record with a different send. */
export const matchingCountOf = (ambiguous: readonly Candidates[]): number =>
  ambiguous.reduce((all, { sends, records }) => records.reduce((count, _, at) => count * (sends.length - at), all), 1);

/** All ways to match each record with a different send. Each is a map from record to send. */
export const matchingsOf = (ambiguous: readonly Candidates[]): readonly ReadonlyMap<Observation, Observation>[] => {
  let matchings = [new Map<Observation, Observation>()];
  for (const { sends, records } of ambiguous) {
    for (const poll of records) {
      matchings = matchings.flatMap((matching) => {
        const taken = new Set(matching.values());
        return sends.filter((send) => !taken.has(send)).map((send) => new Map(matching).set(poll, send));
      });
    }
  }
  return matchings;
};
