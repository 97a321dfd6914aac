import {
  HistoryFormatError,
  type Outcome,
  type RecordedHistory,
  type RecordedVerdict,
  worst,
} from "../../../../check/index.ts";
import type { TestRun } from "../../../../runners/maelstrom/run-test.ts";
import type { TestSettings } from "../../../../runners/maelstrom/settings.ts";
import { asSentence } from "../check/check-report.ts";
import { challenges } from "./challenges.ts";
import {
  excusedByLag,
  type Finding,
  judgeAvailability,
  judgeSuccess,
  judgeThresholds,
  stallMsMin,
} from "./judge-figures.ts";
import { afterFinalPolls, type HistoryJudgement, judgeHistory, readEvents } from "./judge-history.ts";
import { type Statistics, statisticsOf } from "./statistics.ts";
import type { TestFlags } from "./test-flags.ts";

/** A run with its verdicts. */
export interface JudgedRun {
  readonly settings: TestSettings;
  readonly challenge: string | undefined;
  readonly run: TestRun;
  readonly statistics: Statistics;
  /** Undefined if no request was sent. */
  readonly history: RecordedHistory | undefined;
  readonly judgements: readonly HistoryJudgement[];
  readonly findings: readonly Finding[];
  readonly outcome: Outcome;
}

export const sentenceOf = ({ culprit, reason }: RecordedVerdict): string | undefined => {
  const text = culprit?.sentence ?? reason;
  return text === undefined ? undefined : asSentence(text);
};

const protocolFinding = ({ ending }: TestRun): Finding => {
  const rule = { id: "protocol", title: "The nodes run and follow the protocol", cases: 0 };
  if (ending.kind === "failed") return { ...rule, outcome: "violated", sentence: ending.failure.sentence };
  if (ending.kind === "complete") return { ...rule, outcome: "holds" };
  return { ...rule, outcome: "unknown", sentence: "The run was interrupted." };
};

const historyFinding = (
  { title, claim, verdict }: HistoryJudgement,
  settings: TestSettings,
  statistics: Statistics,
) => {
  const { consistency } = claim;
  const finding = { id: consistency, title, outcome: verdict.verdict, cases: statistics.succeeded };
  const explained: Finding = { ...finding, sentence: sentenceOf(verdict) };
  // Lag can excuse only a verdict on the final reads or polls, since only those depend on how much time the nodes had.
  const wasRushed =
    consistency === "final-interval"
      ? statistics.lag.max >= Math.max(stallMsMin, settings.recoveryMs / 2)
      : verdict.reason?.endsWith(afterFinalPolls) === true && statistics.lag.max >= stallMsMin;
  return wasRushed ? excusedByLag(explained, statistics.lag) : explained;
};

const figureFindings = (settings: TestSettings, flags: TestFlags, run: TestRun, statistics: Statistics): Finding[] => {
  // Every echo must succeed, since Maelstrom counts an echo without a reply as a wrong reply.
  const share = settings.workload === "echo" ? 1 : flags.availability;
  const thresholds = challenges[flags.challenge ?? ""]?.thresholds;
  return [
    judgeSuccess(statistics, run.examples),
    ...(share === undefined ? [] : [judgeAvailability(share, statistics, run.examples)]),
    ...(thresholds === undefined ? [] : judgeThresholds(thresholds, statistics, settings)),
  ];
};

/** Judges a run. One that ended early has no final reads, so only its ending is judged. */
export const judgeRun = async (settings: TestSettings, flags: TestFlags, run: TestRun): Promise<JudgedRun> => {
  const statistics = statisticsOf(settings.workload, run);
  const isComplete = run.ending.kind === "complete";
  const findings = [protocolFinding(run)];
  let history: RecordedHistory | undefined;
  let judgements: readonly HistoryJudgement[] = [];
  try {
    history = isComplete && run.history.length > 0 ? readEvents(run.history) : undefined;
    if (history !== undefined)
      judgements = await judgeHistory(settings.workload, run.history, history, flags.consistencyModels);
  } catch (thrown) {
    if (!(thrown instanceof HistoryFormatError)) throw thrown;
    const sentence = `A reply has a value that no request can explain: ${asSentence(thrown.message)}`;
    findings.push({
      id: "values",
      title: "Replies have values of the workload",
      outcome: "violated",
      cases: 0,
      sentence,
    });
  }
  findings.push(...judgements.map((judgement) => historyFinding(judgement, settings, statistics)));
  if (isComplete) findings.push(...figureFindings(settings, flags, run, statistics));
  const outcome = worst(findings.map((finding) => finding.outcome));
  return { settings, challenge: flags.challenge, run, statistics, history, judgements, findings, outcome };
};
