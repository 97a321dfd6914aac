import { counted, grouped } from "../../../../model/text/numbers.ts";
import type { Outcome } from "../../../../tools/checkers/index.ts";
import type { FailureExample } from "../../../../tools/maelstrom/recorder.ts";
import type { Lag } from "../../../../tools/maelstrom/scheduler.ts";
import type { TestSettings } from "../../../../tools/maelstrom/settings.ts";
import type { Thresholds } from "./challenges.ts";
import type { Statistics } from "./statistics.ts";

/** The verdict on one rule. */
export interface Finding {
  readonly id: string;
  readonly title: string;
  readonly outcome: Outcome;
  /** How many calls or elements it was checked on. */
  readonly cases: number;
  /** What is violated, or why that is not known. */
  readonly sentence?: string | undefined;
}

/**
 * The shortest stall of the test runner that matters. A stall of this length uses up a significant part of the nodes'
 * timeouts.
 */
export const stallMsMin = 1_000;

export const lagSentence = ({ median, p99, max }: Lag): string =>
  `The runner itself was late by ${median.toFixed(1)} ms in the median, ${p99.toFixed(1)} ms at p99 and ${grouped(max)} ms at most.`;

/** Turns a violation into "unknown", for cases in which the test runner's own lag may have caused it. */
export const excusedByLag = (finding: Finding, lag: Lag): Finding =>
  finding.outcome !== "violated"
    ? finding
    : {
        ...finding,
        outcome: "unknown",
        sentence: `${finding.sentence} ${lagSentence(lag)} That may be the cause: repeat the test on an idle machine.`,
      };

const unlessStalled = (finding: Finding, { lag, timeouts, operations, succeeded }: Statistics): Finding =>
  lag.max >= stallMsMin && timeouts === operations - succeeded ? excusedByLag(finding, lag) : finding;

/** Maelstrom rejects a run in which some function never succeeded. */
export const judgeSuccess = (statistics: Statistics, examples: readonly FailureExample[]): Finding => {
  const { calls, operations } = statistics;
  const rule = { id: "success", title: "Each kind of request succeeds", cases: operations };
  if (operations === 0) return { ...rule, outcome: "unknown", sentence: "No request was sent: raise --rate." };
  const failing = Object.keys(calls).find((f) => calls[f]!.ok === 0);
  if (failing === undefined) return { ...rule, outcome: "holds" };
  const example = examples.find(({ f }) => f === failing)?.sentence ?? "";
  const sentence = `No ${failing} succeeded. ${example}`;
  return unlessStalled({ ...rule, outcome: "violated", sentence }, statistics);
};

export const judgeAvailability = (
  share: number,
  statistics: Statistics,
  examples: readonly FailureExample[],
): Finding => {
  const { operations, succeeded } = statistics;
  const title = share === 1 ? "Total availability" : `Availability of at least ${share}`;
  const rule = { id: "availability", title, cases: operations };
  if (operations === 0) return { ...rule, outcome: "unknown" };
  if (succeeded / operations >= share) return { ...rule, outcome: "holds" };
  const sentence = `Only ${grouped(succeeded)} of ${counted(operations, "call")} succeeded. ${examples[0]?.sentence ?? ""}`;
  return unlessStalled({ ...rule, outcome: "violated", sentence }, statistics);
};

const below = (id: string, what: string, measured: number, limit: number, unit: string, cases: number): Finding => {
  const figure = unit === "" ? measured.toFixed(2) : `${grouped(measured)}${unit}`;
  const rule = { id, title: `${what} under ${grouped(limit)}${unit} (${figure})`, cases };
  if (measured < limit) return { ...rule, outcome: "holds" };
  return { ...rule, outcome: "violated", sentence: `${what}: ${figure} is not under ${grouped(limit)}${unit}.` };
};

/**
 * Checks the limits of challenges 3d and 3e. To allow for lag, it assumes that on each hop a message waits for the test
 * runner, and about as long again for the receiving node.
 */
export const judgeThresholds = (
  limits: Thresholds,
  statistics: Statistics,
  settings: TestSettings,
): readonly Finding[] => {
  const { messages, elements, lag } = statistics;
  const { latencyMs, rate, timeLimitMs } = settings;
  const traffic = below(
    "messages",
    "Messages per operation",
    messages.servers.perOperation,
    limits.messagesPerOperation,
    "",
    0,
  );
  // A stalled runner sends fewer requests while the nodes' periodic messages continue, which inflates the messages per
  // operation.
  const lacksRequests =
    lag.max >= stallMsMin / 2 && messages.servers.sent < (limits.messagesPerOperation * rate * timeLimitMs) / 1_000;
  const latency = (id: string, what: string, quantile: number, limit: number, lagOver: (hops: number) => number) => {
    const measured = elements?.stableLatencies?.[quantile];
    if (measured === undefined) return { id, title: what, outcome: "unknown", cases: 0 } as const;
    const finding = below(id, what, measured, limit, " ms", elements!.stable);
    return measured - lagOver(Math.ceil(measured / latencyMs)) < limit ? excusedByLag(finding, lag) : finding;
  };
  return [
    lacksRequests ? excusedByLag(traffic, lag) : traffic,
    latency("median-latency", "Median latency", 0.5, limits.medianMs, (hops) => hops * lag.p99),
    latency("maximum-latency", "Maximum latency", 1, limits.maxMs, (hops) => (hops - 1) * lag.p99 + lag.max),
  ];
};
