import { counted, grouped } from "../../../../model/text/numbers.ts";
import { exactText } from "../../../../tools/maelstrom/exact-json.ts";
import type { MessageCounts } from "../../../../tools/maelstrom/network.ts";
import type { TestRun } from "../../../../tools/maelstrom/run-test.ts";
import { type SetStatistics, setStatistics } from "../../../../tools/maelstrom/set-statistics.ts";
import type { WorkloadName } from "../../../../tools/maelstrom/settings.ts";

interface Outcomes {
  ok: number;
  fail: number;
  info: number;
}

type Traffic = Readonly<MessageCounts> & { readonly perOperation: number };

/** The figures of a run. */
export interface Statistics extends Pick<TestRun, "injected" | "staleAnswers" | "lag"> {
  readonly operations: number;
  readonly succeeded: number;
  readonly timeouts: number;
  readonly calls: { readonly [f: string]: Readonly<Outcomes> };
  readonly messages: { readonly [Part in "all" | "clients" | "servers"]: Traffic };
  readonly elements?: SetStatistics;
  /** For counters: the sum of the acknowledged additions, and the final reads as JSON text, by client. */
  readonly counter?: { readonly acknowledged: number; readonly finalReads: { readonly [client: string]: string } };
}

const counterOf = (history: TestRun["history"]): NonNullable<Statistics["counter"]> => {
  const answered = history.filter(({ type }) => type === "ok");
  const finals = answered
    .filter(({ final }) => final === true)
    .map(({ process, value }) => [process, exactText(value)]);
  return {
    acknowledged: answered.reduce((sum, { f, value }) => sum + (f === "add" ? (value as number) : 0), 0),
    finalReads: Object.fromEntries(finals.sort()),
  };
};

export const statisticsOf = (workload: WorkloadName, run: TestRun): Statistics => {
  const { history, messages, injected, staleAnswers, lag } = run;
  const calls: { [f: string]: Outcomes } = {};
  for (const { f, type } of history) {
    calls[f] ??= { ok: 0, fail: 0, info: 0 };
    if (type !== "invoke") calls[f][type]++;
  }
  const operations = history.filter(({ type }) => type === "invoke").length;
  const traffic = (counts: MessageCounts): Traffic => ({
    ...counts,
    perOperation: counts.sent / Math.max(1, operations),
  });
  const { clients, servers } = messages;
  const all = { sent: clients.sent + servers.sent, received: clients.received + servers.received };
  return {
    operations,
    succeeded: history.filter(({ type }) => type === "ok").length,
    timeouts: history.filter(({ error }) => error === "timeout").length,
    calls,
    messages: { all: traffic(all), clients: traffic(clients), servers: traffic(servers) },
    ...(workload === "broadcast" || workload === "g-set" ? { elements: setStatistics(history) } : {}),
    ...(workload.endsWith("counter") ? { counter: counterOf(history) } : {}),
    injected,
    staleAnswers,
    lag,
  };
};

const elementSentences = ({ attempted, stable, stale, neverRead, lost, stableLatencies }: SetStatistics): string[] => {
  const counts = `${grouped(stable)} stable (${grouped(stale)} stale at first), ${grouped(lost.length)} lost, ${grouped(neverRead)} never read`;
  const names = { min: 0, median: 0.5, p95: 0.95, p99: 0.99, max: 1 };
  const latencies = Object.entries(names).map(([name, at]) => `${name} ${grouped(stableLatencies?.[at] ?? 0)}`);
  return [
    `${counted(attempted, "element")}: ${counts}.`,
    ...(stableLatencies === undefined ? [] : [`Stable latency in ms: ${latencies.join(", ")}.`]),
  ];
};

const finalReadsShownMax = 10;

const counterSentence = ({ acknowledged, finalReads }: NonNullable<Statistics["counter"]>): string => {
  const reads = Object.entries(finalReads).map(([client, value]) => `${value} by ${client}`);
  const shown = reads.length > finalReadsShownMax ? [...reads.slice(0, finalReadsShownMax), "…"] : reads;
  return `The acknowledged additions sum to ${acknowledged}. Final reads: ${shown.join(", ") || "none"}.`;
};

const faultNouns = {
  partition: "partition",
  kill: "kill",
  pause: "pause",
  lost: "lost message",
  duplicated: "duplicate",
} as const;

/** The figures that the tables of calls and messages do not show. */
export const statisticsSentences = ({ elements, counter, injected, staleAnswers }: Statistics): readonly string[] => {
  const faults = Object.entries(faultNouns).flatMap(([kind, noun]) => {
    const count = injected[kind as keyof typeof faultNouns];
    return count === 0 ? [] : counted(count, noun);
  });
  return [
    ...(elements === undefined ? [] : elementSentences(elements)),
    ...(counter === undefined ? [] : [counterSentence(counter)]),
    ...(faults.length === 0 ? [] : [`Injected: ${faults.join(", ")}.`]),
    ...(staleAnswers === 0
      ? []
      : [`seq-kv gave ${counted(staleAnswers, "stale answer")}, as it may. The studio marks them STALE.`]),
  ];
};

export const messageRows = ({ messages }: Statistics): readonly (readonly string[])[] => [
  ["messages", "sent", "received", "per operation"],
  ...Object.entries(messages).map(([part, { sent, received, perOperation }]) => [
    part,
    grouped(sent),
    grouped(received),
    perOperation.toFixed(2),
  ]),
];
