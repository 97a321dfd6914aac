/*
 * The checkers of `quorate check` demand more than Maelstrom's. If a history does not pass them, it is checked again
 * without the answers that Maelstrom ignores. What fails only the first check is reported as a stricter rule,
 * as are the violations of stricter-rules.ts.
 */

import { counted } from "../../../../model/text/numbers.ts";
import {
  type AnomalyKind,
  anomaliesForbiddenBy,
  type ConsistencyModel,
  type RecordedHistory,
  type RecordedVerdict,
  worst,
} from "../../../../tools/checkers/index.ts";
import { type HistoryEvent, historyText } from "../../../../tools/maelstrom/recorder.ts";
import type { TestRun } from "../../../../tools/maelstrom/run-test.ts";
import { setStatistics } from "../../../../tools/maelstrom/set-statistics.ts";
import type { WorkloadName } from "../../../../tools/maelstrom/settings.ts";
import { type Claim, claimOf, holdHistory } from "../check/hold-history.ts";
import { parseHistory } from "../check/parse-history.ts";
import { futureRead, withoutIgnoredReads } from "./ignored-reads.ts";
import { invisibleWrites, type StricterRule, unseenByFinalPolls, withheldRecord } from "./stricter-rules.ts";

const budget = {
  seconds: 60,
  bytesMax: 1024 * 1024 * 1024,
  initial: undefined,
  sequentialKeys: false,
  linearizableKeys: false,
};

/** The verdicts on a history under one consistency model. */
export interface HistoryJudgement {
  readonly title: string;
  readonly claim: Claim;
  /** By Maelstrom's rules. A violation has a culprit or a reason. */
  readonly verdict: RecordedVerdict;
  /** The verdict by the stricter rules, if it is worse than `verdict`. */
  readonly stricter?: RecordedVerdict;
}

interface Case {
  readonly events: readonly HistoryEvent[];
  readonly consistency: string;
  /** The verdict of `quorate check`, which is not `holds`. */
  readonly strict: RecordedVerdict;
  /** Checks the history again, with `change` applied to each event. The events keep their line numbers. */
  recheck(change: (event: HistoryEvent) => HistoryEvent, consistency?: string): RecordedVerdict;
}

type MaelstromVerdict = (history: Case) => RecordedVerdict;

const holds: RecordedVerdict = { verdict: "holds" };
const noFinalAnswer: RecordedVerdict = { verdict: "unknown", reason: "no final read was answered" };
const hasFinalAnswer = (events: readonly HistoryEvent[]): boolean =>
  events.some(({ final, type }) => final === true && type === "ok");
const same: MaelstromVerdict = ({ strict }) => strict;

/**
 * Maelstrom ignores duplicates in a read, elements that no client added, errors of additions, and reads without an
 * answer.
 */
const ofSet: MaelstromVerdict = ({ events, recheck }) => {
  const added = new Set<unknown>();
  const verdict = recheck((event) => {
    if (event.f !== "read") added.add(event.value);
    if (event.f !== "read" && event.type === "fail") return { ...event, type: "info" };
    if (event.f !== "read" || event.type !== "ok") return event;
    return { ...event, value: [...new Set(event.value as readonly unknown[])].filter((one) => added.has(one)) };
  });
  if (verdict.verdict === "violated") return verdict;
  const { lost, stable } = setStatistics(events);
  if (lost.length === 0 && !hasFinalAnswer(events)) return noFinalAnswer;
  if (lost.length === 0) return stable > 0 ? holds : { verdict: "unknown", reason: "no read showed any element" };
  return {
    verdict: "violated",
    reason: `the last read misses ${counted(lost.length, "known element")}, such as ${lost[0]}`,
  };
};

/** Maelstrom checks only the final reads, and checks each of them separately. */
const ofCounter: MaelstromVerdict = ({ events, recheck }) => {
  if (!hasFinalAnswer(events)) return noFinalAnswer;
  const isEarlyAnswer = ({ f, type, final }: HistoryEvent): boolean => f === "read" && type === "ok" && final !== true;
  return recheck((event) => (isEarlyAnswer(event) ? { ...event, type: "info", value: null } : event), "interval");
};

/**
 * Maelstrom does not check whether a key was really missing, or a precondition really false. It also accepts every read
 * that returns null.
 */
const ofRegisters: MaelstromVerdict = ({ recheck }) =>
  recheck((event) => {
    const isEmptyRead = event.f === "read" && event.type === "ok" && event.value === null;
    return { ...event, type: isEmptyRead ? "fail" : event.type, error: undefined };
  });

/** Whether the last of a client's final polls still returned records. */
const wasStillPolling = (events: readonly HistoryEvent[]): boolean => {
  const start = events.findIndex((event) => event["seek-to-beginning"] === true);
  const polls = start < 0 ? [] : events.slice(start).filter(({ f, type }) => f === "poll" && type !== "invoke");
  const lastPolls = new Map(polls.map(({ process, value }) => [process, value as readonly [["poll", object?]]]));
  return [...lastPolls.values()].some(([[, logs = {}]]) => Object.values(logs).some((records) => records?.length > 0));
};

/** Maelstrom's history doesn't say where a poll starts. An assignment without an answer leaves that open too. */
const withoutStarts = (event: HistoryEvent): HistoryEvent => {
  if (event.f === "poll" && event.type !== "ok") return { ...event, value: [["poll"]] };
  return event["seek-to-beginning"] === true && event.type === "ok" ? { ...event, type: "info" } : event;
};

/**
 * Maelstrom accepts any first record of a poll. A record that no final poll shows counts as lost, unless the time for polling ended while records were still
 * arriving.
 */
const ofLogs: MaelstromVerdict = ({ strict, events, recheck }) => {
  const verdict = strict.finding?.kind === "late start" ? recheck(withoutStarts) : strict;
  const hasSent = events.some(({ f, type }) => f === "send" && type === "ok");
  const unseen = verdict.finding?.kind === "unseen records" ? verdict.finding.sentence : undefined;
  if (unseen === undefined || !hasSent) return verdict;
  if (!wasStillPolling(events)) return unseenByFinalPolls(unseen);
  const remedy = "return more records for each poll, or lower --rate";
  return { verdict: "unknown", reason: `the time for the final polls ended before they had read every log: ${remedy}` };
};

/** The anomalies that `quorate check` reports under this consistency model, but Elle ignores. */
const stricterAnomalies = (consistency: string): readonly AnomalyKind[] =>
  /atomic|snapshot|serializable/.test(consistency) ? [] : ["unexpected-element", "own-write", "internal"];

/**
 * Converts a verdict to the one that Elle would give. Elle passes a history in which it finds no anomaly, even if the
 * order of versions is unknown. It fails transactions that overwrite each other, as a cycle of versions.
 */
const byElle = (checked: RecordedVerdict): RecordedVerdict => {
  const { finding, reason = "" } = checked;
  if (finding?.kind === "dirty write") return { verdict: "violated", reason };
  return finding?.kind === "unknown order" ? holds : checked;
};

const ofTransactions: MaelstromVerdict = ({ strict, consistency, events, recheck }) => {
  const ignored: readonly unknown[] = stricterAnomalies(consistency);
  if (!ignored.includes(strict.culprit?.anomaly)) return byElle(strict);
  const forbidden = anomaliesForbiddenBy(consistency as ConsistencyModel);
  const other = strict.anomalies?.find(({ kind }) => forbidden.has(kind as AnomalyKind) && !ignored.includes(kind));
  if (other !== undefined) return { verdict: "violated", reason: other.sentence };
  const future = forbidden.has("G1c") ? futureRead(events) : undefined;
  if (future !== undefined) return { verdict: "violated", reason: future };
  // The strict check stopped at the ignored anomaly and skipped its last steps, so check again without those reads.
  const rest = byElle(recheck(withoutIgnoredReads(events)));
  if (rest.verdict !== "unknown") return rest;
  return { verdict: "unknown", reason: `${strict.culprit!.sentence}. Without such reads, ${rest.reason}` };
};

const rules: { readonly [Name in WorkloadName]: readonly [model: string, title: string, MaelstromVerdict] } = {
  echo: ["echo", "Each reply repeats its request", same],
  "unique-ids": ["unique-ids", "Ids are unique", same],
  broadcast: ["broadcast", "Every final answer has every message", ofSet],
  "g-set": ["g-set", "Every final answer has every element", ofSet],
  "g-counter": ["g-counter", "The final reads show the sum", ofCounter],
  "pn-counter": ["g-counter", "The final reads show the sum", ofCounter],
  "lin-kv": ["kv", "Linearizability", ofRegisters],
  kafka: ["kafka", "Some poll shows each record, in order", ofLogs],
  "txn-list-append": ["list-append", "Transactions", ofTransactions],
  "txn-rw-register": ["rw-register", "Transactions", ofTransactions],
};

const stricterRules: { readonly [Name in WorkloadName]?: StricterRule } = {
  kafka: withheldRecord,
  "txn-list-append": invisibleWrites("list-append"),
  "txn-rw-register": invisibleWrites("rw-register"),
};

/** The `--model` with which `quorate check` reads the history of a workload. */
export const modelOf = (workload: WorkloadName): string => rules[workload][0];

export const readEvents = (events: readonly HistoryEvent[]): RecordedHistory =>
  parseHistory([{ name: "history.jsonl", text: historyText(events) }], { format: "jsonl" }).history;

/** Checks the history of a workload. `models` apply to transactions only. */
export const judgeHistory = (
  workload: WorkloadName,
  run: TestRun,
  history: RecordedHistory,
  models: readonly ConsistencyModel[],
): Promise<readonly HistoryJudgement[]> => {
  const [model, name, maelstromVerdict] = rules[workload];
  const events = run.history;
  const broken = stricterRules[workload]?.(run, history);
  const judge = async (chosen: { readonly consistency?: string }): Promise<HistoryJudgement> => {
    const claim = await claimOf(history, { model, ...chosen }, "");
    const title = chosen.consistency === undefined ? name : `${name} are ${chosen.consistency}`;
    const strict = holdHistory(history, claim, budget);
    const recheck: Case["recheck"] = (change, consistency = claim.consistency) =>
      holdHistory(readEvents(events.map(change)), { ...claim, consistency }, budget);
    const verdict =
      strict.verdict === "holds"
        ? strict
        : maelstromVerdict({ events, consistency: claim.consistency, strict, recheck });
    const stricter = broken === undefined || strict.verdict === "violated" ? strict : broken;
    if (worst([verdict.verdict, stricter.verdict]) === verdict.verdict) return { title, claim, verdict };
    return { title: strict.verdict === "holds" ? title : `${title} (by Maelstrom's rules)`, claim, verdict, stricter };
  };
  return Promise.all(workload.startsWith("txn-") ? models.map((consistency) => judge({ consistency })) : [judge({})]);
};
