import {
  HistoryFormatError,
  type Outcome,
  type RecordedHistory,
  type RecordedVerdict,
  worst,
} from "../../../../tools/checkers/index.ts";
import type { TestRun } from "../../../../tools/maelstrom/run-test.ts";
import type { TestSettings } from "../../../../tools/maelstrom/settings.ts";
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
import { type HistoryJudgement, judgeHistory, readEvents } from "./judge-history.ts";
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
  /** The verdicts that count. With `--strict`, `stricter` is among them. */
  readonly findings: readonly Finding[];
  /** The verdict on all rules that are stricter than Maelstrom's. Undefined if no history was checked. */
  readonly stricter: Finding | undefined;
  readonly isStrict: boolean;
  readonly outcome: Outcome;
}

export const sentenceOf = ({ culprit, reason }: RecordedVerdict): string | undefined => {
  const text = culprit?.sentence ?? reason;
  return text === undefined ? undefined : asSentence(text);
};

/** The counterexample of a finding, if it has one. */
export const culpritOf = ({ id }: Finding, { judgements }: JudgedRun): RecordedVerdict["culprit"] =>
  id === "stricter"
    ? judgements.find(({ stricter }) => stricter?.culprit !== undefined)?.stricter?.culprit
    : judgements.find(({ claim }) => claim.consistency === id)?.verdict.culprit;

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
      : verdict.finding?.kind === "unseen records" && statistics.lag.max >= stallMsMin;
  return wasRushed ? excusedByLag(explained, statistics.lag) : explained;
};

/**
 * Whether the nodes are to blame for a verdict. They are not if a checker has run into a limit, or can't infer the order
 * of writes: that happens to correct nodes too.
 */
export const blamesNodes = ({ verdict, finding }: RecordedVerdict): boolean =>
  verdict === "violated" || finding?.kind === "not converged";

const stricterFinding = (
  judgements: readonly HistoryJudgement[],
  settings: TestSettings,
  statistics: Statistics,
): Finding => {
  const rule = { id: "stricter", title: "Rules that are stricter than Maelstrom's", cases: statistics.succeeded };
  const found = judgements.flatMap(({ stricter, ...judgement }) => {
    if (stricter !== undefined && blamesNodes(stricter))
      return historyFinding({ ...judgement, verdict: stricter }, settings, statistics);
    // The stricter rules include Maelstrom's.
    const { outcome } = historyFinding(judgement, settings, statistics);
    return { outcome, sentence: outcome === "holds" ? undefined : `See “${judgement.title}”.` };
  });
  const outcome = worst(found.map((one) => one.outcome));
  const isOpen = judgements.some(({ stricter }) => stricter !== undefined) && outcome === "holds";
  return {
    ...rule,
    ...(isOpen ? { title: `${rule.title}, where decidable` } : {}),
    outcome,
    sentence: found.find((one) => one.outcome === outcome)?.sentence,
  };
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
      judgements = await judgeHistory(settings.workload, run, history, flags.consistencyModels);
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
  const stricter = judgements.length === 0 ? undefined : stricterFinding(judgements, settings, statistics);
  const isStrict = flags.strict === true;
  if (isStrict && stricter !== undefined) findings.push(stricter);
  if (isComplete) findings.push(...figureFindings(settings, flags, run, statistics));
  const outcome = worst(findings.map((finding) => finding.outcome));
  const { challenge } = flags;
  return { settings, challenge, run, statistics, history, judgements, findings, stricter, isStrict, outcome };
};
