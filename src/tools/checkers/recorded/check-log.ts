import { counted } from "../../../model/text/numbers.ts";
import { Deadline, isOutOfTime, timeReason } from "../deadline.ts";
import type { RecordedHistory } from "../formats/recorded-history.ts";
import type { RecordedOperation } from "../formats/recorded-operation.ts";
import { type LogAccess, logAccessesOf } from "../models/log-records.ts";
import { processText } from "../process-text.ts";
import { cycleAmong } from "../transactions/cycle-among.ts";
import { Consumer, UnansweredPolls } from "./log-consumers.ts";
import { LogIndex, type LogViolation } from "./log-index.ts";
import { matchingCountOf, matchingsOf, precedes, type Senders } from "./log-senders.ts";
import type { RecordedVerdict } from "./recorded-verdict.ts";

/** The result of checking logs. Without a violation or a reason, the history holds. */
export interface LogResult {
  readonly violation?: LogViolation | undefined;
  /** Why the history is undecided. */
  readonly reason?: string;
  readonly isAtLimit?: true;
  readonly finding?: RecordedVerdict["finding"];
  readonly notes?: readonly string[];
}

class Logs extends Map<string, LogIndex> {
  readonly deadline: Deadline;

  constructor(deadline: Deadline) {
    super();
    this.deadline = deadline;
  }

  of(key: string): LogIndex {
    return this.getOrInsertComputed(key, () => new LogIndex(key, this.deadline));
  }
}

const addSends = (accesses: readonly LogAccess[], logs: Logs): LogViolation | undefined => {
  for (const { operation, sent } of accesses) {
    for (const record of sent) {
      const violation = logs.of(record.key).addSend({ record, operation });
      if (violation !== undefined) return violation;
    }
  }
  return undefined;
};

const addPolls = (
  accesses: readonly LogAccess[],
  logs: Logs,
  newConsumer: () => Consumer,
  unanswered: UnansweredPolls,
): LogViolation | undefined => {
  const consumers = new Map<number, Consumer>();
  for (const access of accesses) {
    const { operation, polled, requested } = access;
    const consumer = consumers.getOrInsertComputed(operation.process, () => newConsumer());
    unanswered.add(access, consumer);
    consumer.begin(access);
    for (const record of polled) {
      const last = { record, operation };
      const isFirst = consumer.positions.get(record.key)?.last.operation !== operation;
      const from = requested.get(record.key);
      const isRewound = consumer.rewound.delete(record.key);
      if (isFirst && (isRewound || from !== undefined)) logs.of(record.key).addFirst(last, from);
      const violation = logs.of(record.key).addPolled(last, consumer.positions.get(record.key));
      if (violation !== undefined) return violation;
      consumer.positions.set(record.key, { last, mayRewind: false });
    }
  }
  return undefined;
};

/** A poll's dependency on the operation that sent one of its records. */
interface Flow {
  readonly from: RecordedOperation;
  readonly to: RecordedOperation;
  readonly key: string;
}

/** For each log, a guess at which send produced each record whose sender is ambiguous. */
type Guesses = ReadonlyMap<string, Senders>;

const flowsOf = (accesses: readonly LogAccess[], logs: Logs, guesses?: Guesses): readonly Flow[] =>
  accesses.flatMap(({ operation: to, polled }) =>
    polled.flatMap((record) => {
      const from = (logs.of(record.key).senderOf(record) ?? guesses?.get(record.key)?.get(record.offset!))?.operation;
      // Keep a flow only if its sender is another transaction that has several micro-operations. No other flow can be
      // part of a cycle, or prove that further records of its sender were committed.
      const isTelling = from !== undefined && from !== to && (from.argument as readonly unknown[]).length > 1;
      return isTelling ? { from, to, key: record.key } : [];
    }),
  );

/** Finds a cycle of transactions in which each polls a record that the previous one sent (Adya's G1c). */
const findCycle = (flows: readonly Flow[], logs: Logs): LogViolation | undefined => {
  const cycle = cycleAmong(flows);
  if (cycle === undefined) return undefined;
  const what = `${processText(cycle[0]!.to.process)} polls a record that was not committed: ${cycle.length} transactions each poll what another of them sent`;
  return logs.of(cycle[0]!.key).violation(what, ...cycle.map(({ from }) => from));
};

/**
 * Checks the history under the guessed senders. Returns undefined if the guesses are impossible. The caller must ensure
 * that they keep each client's sends in order.
 */
const resultWith = (accesses: readonly LogAccess[], logs: Logs, guesses: Guesses): LogResult | undefined => {
  logs.deadline.spend(accesses.length);
  const isEarlyEnough = accesses.every(({ operation, polled }) =>
    polled.every((record) => {
      const send = guesses.get(record.key)?.get(record.offset!);
      return send === undefined || precedes(send, { record, operation });
    }),
  );
  const flows = flowsOf(accesses, logs, guesses);
  if (!isEarlyEnough || cycleAmong(flows) !== undefined) return undefined;
  // A transaction without an answer has committed if a poll shows one of its records.
  const seen = new Set(flows.map(({ from }) => from));
  const isCommitted = (operation: RecordedOperation): boolean => operation.outcome === "ok" || seen.has(operation);
  const unseen = [...logs]
    .map(([key, log]) => ({ key, count: log.unseen(isCommitted, guesses.get(key) ?? new Map()) }))
    .filter(({ count }) => count > 0);
  if (unseen.length === 0) return {};
  const total = counted(
    unseen.reduce((sum, { count }) => sum + count, 0),
    "committed record",
  );
  const where = `log ${unseen[0]!.key}${unseen.length > 1 ? ` and ${counted(unseen.length - 1, "other log")}` : ""}`;
  const sentence = `no poll shows ${total} of ${where}, which may be lost`;
  return { reason: `${sentence}: poll each log to its end`, finding: { kind: "unseen records", sentence } };
};

/**
 * Testing one choice of senders takes a pass over the history. The number of choices times the number of operations and
 * records is limited to this value.
 */
const workMax = 200_000;

/**
 * Looks for an assignment of senders to the ambiguous records under which the history holds. It tries a heuristic guess
 * first, and then every assignment if there are few enough.
 */
const searchSenders = (accesses: readonly LogAccess[], logs: Logs): LogResult => {
  const guessed = [...logs].map(([key, log]) => [key, log.guessSenders()] as const);
  const misfit = guessed.find(([, senders]) => senders === undefined)?.[0];
  let result = misfit === undefined ? resultWith(accesses, logs, new Map(guessed) as Guesses) : undefined;
  const ambiguous = [...logs.values()].flatMap((log) => log.ambiguous());
  if (result !== undefined && (result.reason === undefined || ambiguous.length === 0)) return result;
  const { key, value } = (misfit === undefined ? ambiguous : logs.of(misfit).ambiguous())[0]!.sends[0]!.record;
  const size = accesses.reduce((sum, { sent, polled }) => sum + 1 + sent.length + polled.length, 0);
  if (matchingCountOf(ambiguous) * size > workMax) {
    const what = `the value ${value} was sent to log ${key} more than once without a known offset`;
    return result ?? { reason: `${what}, and the possible senders are too many to try: send each value once` };
  }
  for (const matching of matchingsOf(ambiguous)) {
    const guesses = new Map(ambiguous.map(({ sends }) => [sends[0]!.record.key, new Map()]));
    for (const [{ record }, send] of matching) guesses.get(record.key)!.set(record.offset, send);
    if ([...guesses].every(([name, senders]) => logs.of(name).keepsOrder(senders)))
      result = resultWith(accesses, logs, guesses) ?? result;
    if (result !== undefined && result.reason === undefined) break;
  }
  const what = `the value ${value} was sent more than once, and no choice of the senders fits the order of the sends and polls`;
  const involved = ambiguous.flatMap(({ sends, records }) => [...sends, ...records].map(({ operation }) => operation));
  return result ?? { violation: logs.of(key).violation(what, ...involved) };
};

const checkAccesses = (history: RecordedHistory, deadline: Deadline): LogResult => {
  const accesses = logAccessesOf(history);
  deadline.check();
  const logs = new Logs(deadline);
  const isShared = accesses.some(({ name }) => name === "subscribe");
  const newConsumer = (): Consumer => new Consumer(isShared, history.format === "jepsen-log");
  const unanswered = new UnansweredPolls(deadline);
  let violation = addSends(accesses, logs) ?? addPolls(accesses, logs, newConsumer, unanswered);
  for (const log of logs.values())
    violation ??= log.reordered() ?? log.lost((send) => unanswered.mayHaveTaken(send)) ?? log.skipped();
  violation ??= findCycle(flowsOf(accesses, logs), logs);
  if (violation !== undefined) return { violation };
  // Jepsen lacks this check. It comes last, so that its violation implies that the others have passed.
  for (const log of logs.values()) violation ??= log.startedLate();
  if (violation !== undefined) return { violation, finding: { kind: "late start" } };
  const sentence = "no poll shows a record";
  if (accesses.every(({ polled }) => polled.length === 0))
    return { reason: `never exercised: ${sentence}`, finding: { kind: "unseen records", sentence } };
  const notes = isShared ? ["after subscribe, a client may skip or repeat records between two polls"] : [];
  return { ...searchSenders(accesses, logs), notes };
};

/**
 * Checks Kafka-style logs, by indexing every send and poll by offset and by value. It reports an offset with two
 * values, a duplicated value, a record that was never sent or whose send failed, a client that moves backwards or skips
 * a record, an acknowledged record that is lost, and transactions that poll each other's records.
 */
export const checkLog = (history: RecordedHistory, expired?: () => boolean): LogResult => {
  try {
    return checkAccesses(history, new Deadline(expired));
  } catch (thrown) {
    if (isOutOfTime(thrown))
      return { reason: timeReason(counted(history.operations.length, "operation")), isAtLimit: true };
    throw thrown;
  }
};
