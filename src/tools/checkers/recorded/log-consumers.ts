/*
 * Tracks the position of each consumer in Kafka-style logs, and the records that its unanswered polls may have
 * consumed.
 */

import { firstWhere } from "../consistency/first-where.ts";
import type { Deadline } from "../deadline.ts";
import type { RecordedOperation } from "../formats/recorded-operation.ts";
import { listAt } from "../list-at.ts";
import { type LogAccess, logKeyOf } from "../models/log-records.ts";
import type { Position } from "./log-index.ts";
import type { Observation } from "./log-senders.ts";

/** The records that a poll can return. */
interface Reach {
  /** The assigned logs. Undefined if the client may poll any log. */
  readonly keys: ReadonlySet<string> | undefined;
  /** For each log in which the client has a position, the last offset that it received. */
  readonly after: ReadonlyMap<string, bigint>;
}

/** The position of one client in each log. */
export class Consumer {
  readonly positions: Map<string, Position> = new Map();
  /** The logs to whose beginning the client has moved, and from which it has received nothing since. */
  readonly rewound: Set<string> = new Set();
  /** After `subscribe`, a rebalance may move the client to any offset between two polls. */
  #isSubscribed: boolean;
  /** Jepsen's text formats do not record whether an `assign` seeks to the beginning. */
  readonly #mayHideRewinds: boolean;
  #assigned: ReadonlySet<string> | undefined;

  constructor(isSubscribed: boolean, mayHideRewinds: boolean) {
    this.#isSubscribed = isSubscribed;
    this.#mayHideRewinds = mayHideRewinds;
  }

  /**
   * The records that a poll of this client could return. Call this before `begin`, which forgets the positions if the
   * poll has no answer.
   */
  reachOf({ rewinds }: RecordedOperation): Reach {
    const known = this.#isSubscribed || rewinds === true ? [] : [...this.positions];
    const after = known.flatMap(([key, { last, mayRewind }]) =>
      mayRewind ? [] : [[key, last.record.offset!] as const],
    );
    return { keys: this.#assigned, after: new Map(after) };
  }

  /** Forgets the positions that an operation may change. A failed operation changes none. */
  begin({ name, operation: { outcome, argument, rewinds } }: LogAccess): void {
    if (name === "subscribe" && outcome !== "fail") this.#isSubscribed = true;
    if (name === "assign" && outcome === "ok") this.#isSubscribed = false;
    if (this.#isSubscribed || name === "crash") {
      this.positions.clear();
      this.rewound.clear();
      this.#assigned = undefined;
    }
    if (outcome === "fail" || name === "send") return;
    if (outcome !== "ok" || rewinds === true) {
      this.positions.clear();
      this.rewound.clear();
    }
    if (name !== "assign") return;
    const kept = new Set((Array.isArray(argument) ? argument : []).map(logKeyOf));
    this.#assigned = outcome === "ok" && Array.isArray(argument) ? kept : undefined;
    for (const key of this.rewound) if (!kept.has(key)) this.rewound.delete(key);
    if (outcome === "ok" && rewinds === true) for (const key of kept) this.rewound.add(key);
    for (const [key, { last }] of this.positions) {
      if (kept.has(key)) this.positions.set(key, { last, mayRewind: this.#mayHideRewinds });
      else this.positions.delete(key);
    }
  }
}

/** For each log, the polls of one client that returned records of it, in invocation order. */
type Receipts = Map<string, RecordedOperation[]>;

const hasPoll = ({ name, operation: { argument } }: LogAccess): boolean =>
  name === "poll" ||
  (name === "txn" && (argument as readonly (readonly unknown[])[]).some(([kind]) => kind === "poll"));

/**
 * The polls without an answer. Such a poll may have consumed a record on behalf of its whole consumer group, so that
 * another client of the group never sees the record. Histories do not name the groups, so the polls of all clients
 * count.
 */
export class UnansweredPolls {
  readonly #polls: (Reach & { readonly invokeEvent: number; readonly receipts: Receipts })[] = [];
  /**
   * The receipts of each client. They are keyed by Jepsen thread if possible, because a client's process number changes
   * after a timeout.
   */
  readonly #receipts = new Map<number, Receipts>();
  readonly #deadline: Deadline;

  constructor(deadline: Deadline) {
    this.#deadline = deadline;
  }

  /** Records one access. Call this for all accesses in invocation order, each time before `consumer.begin`. */
  add(access: LogAccess, consumer: Consumer): void {
    const { operation, polled } = access;
    const { process, thread = process, outcome, invokeEvent } = operation;
    const receipts: Receipts = this.#receipts.getOrInsertComputed(thread, () => new Map());
    if (outcome === "info" && hasPoll(access))
      this.#polls.push({ ...consumer.reachOf(operation), invokeEvent, receipts });
    for (const key of new Set(polled.map((record) => record.key))) listAt(receipts, key).push(operation);
  }

  /**
   * Whether some unanswered poll may have consumed a record. The record must be within the poll's `Reach`, and must
   * have been sent before the poll's client next received a record from that log.
   */
  mayHaveTaken({ record: { key, offset }, operation: send }: Observation): boolean {
    return this.#polls.some(({ keys, after, invokeEvent, receipts }) => {
      this.#deadline.tick();
      if (keys?.has(key) === false || offset! <= (after.get(key) ?? offset! - 1n)) return false;
      const polls = receipts.get(key) ?? [];
      const next = polls[firstWhere(polls, (poll) => poll.invokeEvent > invokeEvent)];
      return next === undefined || send.invokeEvent <= next.returnEvent!;
    });
  }
}
