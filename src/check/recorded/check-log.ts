import type { RecordedHistory } from "../formats/recorded-history.ts";
import type { RecordedOperation } from "../formats/recorded-operation.ts";
import { type LogRecord, logAccessOf } from "../models/log-model.ts";

/** A violation in a Kafka-style log, and the operations involved. */
export interface LogViolation {
  readonly sentence: string;
  readonly key: string;
  readonly operations: readonly RecordedOperation[];
}

interface Observation {
  readonly record: LogRecord;
  readonly operation: RecordedOperation;
}

const mayHaveHappened = ({ operation }: Observation): boolean => operation.outcome !== "fail";

const listAt = (lists: Map<string, Observation[]>, value: string): Observation[] => {
  const list = lists.get(value) ?? [];
  lists.set(value, list);
  return list;
};

/** The observations of one log: the sends of each value, and the record at each offset. */
class Log {
  readonly #key: string;
  /** The sends of each value, in invocation order. */
  readonly #sends = new Map<string, Observation[]>();
  /** For each value, the number of its sends that did not fail. */
  readonly #copiesMax = new Map<string, number>();
  readonly #byOffset = new Map<number, Observation>();
  /** For each value, one observation per offset at which it appeared. */
  readonly #byValue = new Map<string, Observation[]>();
  /** Each client's latest acknowledged send. */
  readonly #lastSends = new Map<number, Observation>();
  readonly #polled = new Set<string>();
  /** Pairs of records that a client received one after the other, although their offsets are not adjacent. */
  readonly #neighbours: (readonly [Observation, Observation])[] = [];
  /** Offset ranges whose records an indeterminate poll may have consumed. */
  readonly gaps: (readonly [number, number])[] = [];
  #highestPolled = -1;

  constructor(key: string) {
    this.#key = key;
  }

  addSend(observation: Observation): LogViolation | undefined {
    const { record, operation } = observation;
    listAt(this.#sends, record.value).push(observation);
    if (mayHaveHappened(observation)) this.#copiesMax.set(record.value, (this.#copiesMax.get(record.value) ?? 0) + 1);
    const violation = this.#place(observation);
    if (violation !== undefined || record.offset === undefined) return violation;
    const last = this.#lastSends.get(operation.process);
    this.#lastSends.set(operation.process, observation);
    if (last === undefined || last.record.offset! <= record.offset) return undefined;
    if (last.operation !== operation && last.operation.returnEvent! >= operation.invokeEvent) return undefined;
    const what = `a send of process ${operation.process} got offset ${record.offset} after its last one got ${last.record.offset}`;
    return this.#violation(what, last.operation, operation);
  }

  /**
   * Records and checks a polled record. `last` is the record that the same client received before it, or undefined if
   * the client was free to start at any offset.
   */
  addPolled(observation: Observation, last: Observation | undefined): LogViolation | undefined {
    const { record, operation } = observation;
    const violation = this.#origin(observation) ?? this.#place(observation);
    this.#polled.add(record.value);
    this.#highestPolled = Math.max(this.#highestPolled, record.offset ?? -1);
    if (violation !== undefined || last?.record.offset === undefined || record.offset === undefined) return violation;
    if (record.offset > last.record.offset + 1) this.#neighbours.push([last, observation]);
    if (record.offset > last.record.offset) return undefined;
    const what = `a poll of process ${operation.process} shows offset ${record.offset} after ${last.record.offset}`;
    return this.#violation(what, last.operation, operation);
  }

  /** Finds a lost write: an acknowledged record that no poll returned, although a later offset was polled. */
  lost(): LogViolation | undefined {
    const unseen = [...this.#byOffset].filter(
      ([offset, { record }]) => offset < this.#highestPolled && !this.#polled.has(record.value),
    );
    const gaps = this.gaps.toSorted(([a], [b]) => b - a);
    let gapEnd = -1;
    for (const [offset, { record, operation }] of unseen.sort(([a], [b]) => a - b)) {
      while (gaps.length > 0 && gaps.at(-1)![0] < offset) gapEnd = Math.max(gapEnd, gaps.pop()![1]);
      if (offset < gapEnd) continue;
      const what = `${record.value} was sent to offset ${offset}, and no poll shows it, though one shows offset ${this.#highestPolled}`;
      return this.#violation(what, operation);
    }
    return undefined;
  }

  /** Finds a record that a client skipped. Offsets may have gaps, so only offsets known to hold a record count. */
  skipped(): LogViolation | undefined {
    const offsets = [...this.#byOffset.keys()].sort((a, b) => a - b);
    const following = new Map(offsets.map((offset, at) => [offset, offsets[at + 1]!]));
    for (const [last, { record, operation }] of this.#neighbours) {
      const expected = following.get(last.record.offset!)!;
      if (expected === record.offset) continue;
      const what = `a poll of process ${operation.process} skips offset ${expected}: it shows ${record.offset} after ${last.record.offset}`;
      return this.#violation(what, this.#byOffset.get(expected)!.operation, last.operation, operation);
    }
    return undefined;
  }

  /** Checks that a polled value has a send that did not fail and was invoked before the poll completed. */
  #origin({ record: { value }, operation }: Observation): LogViolation | undefined {
    const sends = this.#sends.get(value);
    if (sends === undefined) return this.#violation(`a poll shows ${value}, which no client sent`, operation);
    const send = sends.find(mayHaveHappened);
    if (send === undefined) {
      return this.#violation(`a poll shows ${value}, whose send failed`, sends[0]!.operation, operation);
    }
    if (send.operation.invokeEvent <= (operation.returnEvent ?? Number.POSITIVE_INFINITY)) return undefined;
    return this.#violation(`a poll shows ${value} before it was sent`, operation, send.operation);
  }

  /**
   * Checks that each offset holds only one value, and that a value appears in the log no more often than it was sent.
   */
  #place(observation: Observation): LogViolation | undefined {
    const { offset, value } = observation.record;
    if (offset === undefined) return undefined;
    const existing = this.#byOffset.get(offset);
    if (existing !== undefined) {
      if (existing.record.value === value) return undefined;
      return this.#violation(
        `offset ${offset} holds ${existing.record.value} and ${value}`,
        existing.operation,
        observation.operation,
      );
    }
    this.#byOffset.set(offset, observation);
    const places = listAt(this.#byValue, value);
    if (places.push(observation) <= (this.#copiesMax.get(value) ?? 0)) return undefined;
    const { record, operation } = places[0]!;
    return this.#violation(
      `the value ${value} is at offsets ${record.offset} and ${offset}`,
      operation,
      observation.operation,
    );
  }

  #violation(what: string, ...operations: readonly RecordedOperation[]): LogViolation {
    return { sentence: `in log ${this.#key} ${what}`, key: this.#key, operations: [...new Set(operations)] };
  }
}

/** Whether a client's next poll may start at any offset: after a reassignment, a crash or an unsuccessful poll. */
const losesPosition = ({ name, outcome }: RecordedOperation): boolean =>
  name === "assign" || name === "crash" || (outcome !== "ok" && name !== "send");

/**
 * The progress of one consumer. For each log, `last` holds the last offset that the consumer received, and the value of
 * `indeterminatePolls` at that time.
 */
interface Consumer {
  indeterminatePolls: number;
  readonly last: Map<string, { readonly offset: number; readonly indeterminatePolls: number }>;
}

const findGaps = (
  accesses: readonly (ReturnType<typeof logAccessOf> & Pick<Observation, "operation">)[],
  logOf: (key: string) => Log,
): void => {
  const consumers = new Map<number, Consumer>();
  for (const { operation, polled } of accesses) {
    const { process, thread = process, name, outcome } = operation;
    const consumer: Consumer = consumers.get(thread) ?? { indeterminatePolls: 0, last: new Map() };
    consumers.set(thread, consumer);
    if (outcome === "info" && (name === "poll" || name === "txn")) consumer.indeterminatePolls++;
    const { indeterminatePolls, last } = consumer;
    for (const [key, records] of polled) {
      if (records.length === 0) continue;
      const before = last.get(key) ?? { offset: -1, indeterminatePolls: 0 };
      if (before.indeterminatePolls < indeterminatePolls)
        logOf(key).gaps.push([before.offset, records[0]!.offset ?? -1]);
      last.set(key, { offset: records.at(-1)!.offset ?? -1, indeterminatePolls });
    }
  }
};

/**
 * Checks Kafka-style logs without a search, by indexing every send and poll by offset and by value. It reports an
 * offset with two values, a duplicated value, a record that was never sent or whose send failed, a client that moves
 * backwards or skips a record, and an acknowledged record that is lost.
 */
export const findLogViolation = ({ operations }: RecordedHistory): LogViolation | undefined => {
  const logs = new Map<string, Log>();
  const logOf = (key: string): Log => {
    const log = logs.get(key) ?? new Log(key);
    logs.set(key, log);
    return log;
  };
  const accesses = operations.map((operation) => ({ operation, ...logAccessOf(operation) }));
  for (const { operation, sent } of accesses) {
    for (const record of sent) {
      const violation = logOf(record.key).addSend({ record, operation });
      if (violation !== undefined) return violation;
    }
  }
  // With `subscribe`, a rebalance may move a client to any offset between two polls.
  const isShared = operations.some(({ name }) => name === "subscribe");
  const positions = new Map<number, Map<string, Observation>>();
  for (const { operation, polled } of accesses) {
    const position = positions.get(operation.process) ?? new Map<string, Observation>();
    positions.set(operation.process, position);
    if (isShared || losesPosition(operation)) position.clear();
    for (const record of [...polled.values()].flat()) {
      const observation = { record, operation };
      const violation = logOf(record.key).addPolled(observation, position.get(record.key));
      if (violation !== undefined) return violation;
      position.set(record.key, observation);
    }
  }
  findGaps(accesses, logOf);
  for (const log of logs.values()) {
    const violation = log.lost() ?? log.skipped();
    if (violation !== undefined) return violation;
  }
  return undefined;
};

/** Whether any poll returned a record. If none did, the check proves nothing. */
export const hasPolled = ({ operations }: RecordedHistory): boolean =>
  operations.some((operation) => [...logAccessOf(operation).polled.values()].some((records) => records.length > 0));
