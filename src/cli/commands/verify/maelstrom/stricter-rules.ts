/*
 * A node that does nothing satisfies a weak consistency model. These rules catch such a node. They depend on how the
 * runner's clients behave, so `quorate check` doesn't have them.
 */

import { grouped } from "../../../../model/text/numbers.ts";
import type { RecordedHistory, RecordedVerdict } from "../../../../tools/checkers/index.ts";
import { findEarlyRead } from "../../../../tools/checkers/recorded/plain-causes.ts";
import {
  type TransactionWorkload,
  transactionHistory,
} from "../../../../tools/checkers/recorded/transaction-history.ts";
import { toBigInt } from "../../../../tools/maelstrom/exact-json.ts";
import type { HistoryEvent } from "../../../../tools/maelstrom/recorder.ts";
import type { TestRun } from "../../../../tools/maelstrom/run-test.ts";

/** Returns the violation, if there is one. */
export type StricterRule = (run: TestRun, history: RecordedHistory) => RecordedVerdict | undefined;

const violated = (reason: string): RecordedVerdict => ({ verdict: "violated", reason });

/** The verdict on records that the final polls should have shown. */
export const unseenByFinalPolls = (sentence: string): RecordedVerdict => ({
  ...violated(`${sentence}, although the clients polled for 10 s at the end`),
  finding: { kind: "unseen records" },
});

const nodeOf = (process: string): string => process.slice(process.indexOf("@") + 1);

/** A correct node may be stale for a while. This many final polls in a row, with their pauses, take two seconds. */
const emptyPollsMin = 10;

type Records = { readonly [key: string]: readonly (readonly unknown[])[] | null };

/** Maelstrom is satisfied if one client receives a record. Here the final polls of each client must reach it. */
export const withheldRecord: StricterRule = ({ history }) => {
  const ends = new Map<string, bigint>();
  const finals = new Map<string, { readonly offsets: object; readonly emptyPolls: number }>();
  for (const { process, type, f, value, "seek-to-beginning": rewinds } of history) {
    const microOperations = f === "assign" ? [] : (value as readonly (readonly unknown[])[]);
    const [, first, placed] = microOperations[0] ?? [];
    const final = finals.get(process);
    if (f === "send" && type === "ok") {
      const offset = toBigInt((placed as readonly unknown[])[0]);
      if (offset >= (ends.get(first as string) ?? offset)) ends.set(first as string, offset);
    } else if (rewinds === true) finals.set(process, { offsets: {}, emptyPolls: 0 });
    else if (f === "poll" && final !== undefined) {
      const isEmpty = type === "ok" && Object.values(first as Records).every((records) => !records?.length);
      if (type === "invoke") finals.set(process, { ...final, offsets: first ?? {} });
      else finals.set(process, { ...final, emptyPolls: isEmpty ? final.emptyPolls + 1 : 0 });
    }
  }
  for (const [process, { offsets, emptyPolls }] of finals)
    for (const [key, from] of emptyPolls < emptyPollsMin ? [] : Object.entries(offsets))
      if (ends.has(key) && toBigInt(from) <= ends.get(key)!)
        return unseenByFinalPolls(
          `in log ${key}, ${nodeOf(process)} never returns the acknowledged record at offset ${ends.get(key)} to ${process}`,
        );
  return undefined;
};

/** With fewer reads, a correct node that is merely stale may have shown nothing by chance. */
const chancesMin = 20;

/** How many reads followed an acknowledged write of their key, and whether any read showed such a write. */
interface Visibility {
  chances: number;
  isShown: boolean;
}

type Step = readonly [f: string, key: unknown, value: unknown];

/** The visibility of the writes of other transactions, and of those among them that were sent to another node. */
export const visibilityOf = (events: readonly HistoryEvent[]): { readonly [Of in "any" | "remote"]: Visibility } => {
  const [any, remote] = [0, 1].map(() => ({ chances: 0, isShown: false })) as [Visibility, Visibility];
  const writerOf = new Map<string, string>();
  const acknowledgedAt = new Map<unknown, Set<string>>();
  for (const { process, type, value } of events) {
    const steps = value as readonly Step[];
    const node = nodeOf(process);
    const writes = steps.filter(([f]) => f !== "r");
    const own = writes.map(([, key, written]) => `${key} ${written}`);
    if (type === "invoke") for (const write of own) writerOf.set(write, node);
    if (type !== "ok") continue;
    for (const [, key, read] of steps.filter(([f]) => f === "r")) {
      const shown = [read].flat().map((element) => `${key} ${element}`);
      const writers = shown.flatMap((write) => (own.includes(write) ? [] : (writerOf.get(write) ?? [])));
      const acknowledged = [...(acknowledgedAt.get(key) ?? [])];
      any.isShown ||= writers.length > 0;
      remote.isShown ||= writers.some((other) => other !== node);
      if (acknowledged.length > 0) any.chances++;
      if (acknowledged.some((other) => other !== node)) remote.chances++;
    }
    for (const [, key] of writes) acknowledgedAt.getOrInsertComputed(key, () => new Set<string>()).add(node);
  }
  return { any, remote };
};

/** Weak models allow a read of any age, and even of a later write. Here writes must be stored and replicated. */
export const invisibleWrites =
  (workload: TransactionWorkload): StricterRule =>
  ({ history: events, lateServerMessages }, history) => {
    const transactions = transactionHistory(history, workload);
    const early = findEarlyRead(transactions, transactions.keys());
    if (early !== undefined) return violated(early.sentence);
    const { any, remote } = visibilityOf(events);
    if (!any.isShown && any.chances >= chancesMin)
      return violated(
        `the nodes store nothing: no transaction read a write of another one, although ${grouped(any.chances)} reads followed such a write`,
      );
    // Keys are soon replaced, so slow replication may never show. Only silence proves that there is none.
    if (!remote.isShown && remote.chances >= chancesMin && lateServerMessages === 0)
      return violated(
        `the nodes don't replicate: in the second half of the test they sent no message to each other or to a service, and none of ${grouped(remote.chances)} reads showed an earlier write to another node`,
      );
    return undefined;
  };
