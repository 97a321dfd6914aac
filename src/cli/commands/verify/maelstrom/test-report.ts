import { counted, grouped } from "../../../../model/text/numbers.ts";
import type { Outcome, RecordedVerdict, Verdict } from "../../../../tools/checkers/index.ts";
import type { NodeFailure } from "../../../../tools/maelstrom/cluster.ts";
import { faultKinds } from "../../../../tools/maelstrom/settings.ts";
import {
  escapeControls,
  plainTerminal,
  type Terminal,
  wrapText,
} from "../../../../tools/reports/text/terminal-text.ts";
import { markOf, verdictLines } from "../../../../tools/reports/text/verdict-text.ts";
import type { TestCase } from "../../../terminal/junit.ts";
import type { Presentation } from "../../../terminal/presentation.ts";
import { terminalOf } from "../../../terminal/terminal.ts";
import { rowsText } from "../check/call-table.ts";
import { culpritText } from "../check/check-report.ts";
import { type Finding, lagSentence, stallMsMin } from "./judge-figures.ts";
import { modelOf } from "./judge-history.ts";
import { blamesNodes, culpritOf, type JudgedRun, sentenceOf } from "./judge-run.ts";
import { drawnJudgement, type RunFolder } from "./run-folder.ts";
import { messageRows, statisticsSentences } from "./statistics.ts";
import { visibilityOf } from "./stricter-rules.ts";

const examplesShownMax = 4;
const onlyIfStrict = "It counts only with --strict.";

const verdictOf = ({ id, title, outcome, cases, sentence }: Finding): Verdict => ({
  property: id,
  name: title,
  kind: "safety",
  text: title,
  verdict: outcome,
  strength: { by: "budget", runs: 1 },
  exercised: cases > 1 ? cases : 0,
  ...(sentence === undefined ? {} : { clause: sentence }),
});

/**
 * Replaces the id with a plain word, because `verdictLines` prints any other id, and these ids mean nothing to the
 * user.
 */
const shownVerdict = (finding: Finding): Verdict => ({ ...verdictOf(finding), property: "rule" });

/** What the run left out. */
const notTried = ({ settings, run }: JudgedRun): readonly string[] => {
  if (run.ending.kind !== "complete") return ["the checks of the history, because the run ended early"];
  const { partition, kill, pause, lost, duplicated } = run.injected;
  const counts = { partitions: partition, kills: kill, pauses: pause, loss: lost, duplication: duplicated };
  const unread = settings.nodes.length - settings.concurrency;
  const isLocal = settings.workload.startsWith("txn-") && !visibilityOf(run.history).remote.isShown;
  return [
    ...Object.entries(counts).flatMap(([name, count]) => (count === 0 ? name : [])),
    ...(unread > 0 ? [`requests to ${counted(unread, "node")} without a client`] : []),
    ...(settings.workload === "kafka" ? ["a check of the committed offsets"] : []),
    ...(isLocal && settings.nodes.length > 1 ? ["replication (no read showed another node's write)"] : []),
  ];
};

const notesOf = ({ settings, run, statistics, findings, judgements }: JudgedRun): readonly string[] => {
  if (run.ending.kind !== "complete") return [];
  const { fullAt } = run.trace;
  const rate = statistics.operations / (settings.timeLimitMs / 1_000);
  const isSlow = !run.isHistoryFull && settings.rate * settings.timeLimitMs >= 100_000 && rate < 0.7 * settings.rate;
  const explained = findings.map(({ sentence }) => sentence).join();
  const isTimed = findings.some(({ id }) => id.endsWith("latency")) || run.lag.max >= stallMsMin;
  // These two errors are ordinary answers of a key-value store.
  const unusual = run.examples.filter(({ error }) => !["key-does-not-exist", "precondition-failed"].includes(error));
  const examples = unusual.map(({ f, error, sentence }) => ({
    sentence,
    count: run.history.filter((event) => event.f === f && event.error === error).length,
  }));
  return [
    ...examples
      .slice(0, examplesShownMax)
      .filter(({ sentence }) => !explained.includes(sentence))
      .map(({ sentence, count }) => `${counted(count, "call")} like this: ${sentence}`),
    ...faultKinds
      .filter((kind) => settings.faults.includes(kind) && run.injected[kind] === 0)
      .map((kind) => `No ${kind} was injected, although --nemesis names it.`),
    ...(statistics.elements !== undefined && judgements.some(({ verdict }) => verdict.verdict === "violated")
      ? [
          "As in Maelstrom, an element counts as lost above only if the last final read lacks it. The verdict is stricter: it requires the element in every final read.",
        ]
      : []),
    ...(isSlow
      ? [`Only ${counted(Math.round(rate), "request")} a second could be sent: the replies or this machine were slow.`]
      : []),
    ...(run.isHistoryFull ? ["The history reached its size limit, so the clients stopped early."] : []),
    ...(fullAt === undefined ? [] : [`The trace is full after ${(fullAt / 1_000).toFixed(1)} s of the run.`]),
    ...(isTimed && !explained.includes(lagSentence(run.lag)) ? [lagSentence(run.lag)] : []),
  ];
};

const lastLinesText = ({ node, stdout, stderr }: NodeFailure, { width, paint }: Terminal): readonly string[] =>
  Object.entries({ "standard output": stdout, "standard error": stderr }).map(([stream, lines]) => {
    if (lines.length === 0) return paint(`${node} printed nothing to ${stream}.`, "dim");
    const shown = lines.flatMap((line) => escapeControls(line).match(new RegExp(`.{1,${width - 2}}`, "gu")) ?? "");
    return [paint(`The last lines of ${node} on ${stream}:`, "dim"), ...shown.map((line) => `  ${line}`)].join("\n");
  });

const explanation = (verdict: RecordedVerdict, terminal: Terminal): string =>
  verdict.culprit === undefined
    ? wrapText(sentenceOf(verdict) ?? "", terminal.width)
    : culpritText(verdict.culprit, terminal);

const explanations = ({ findings, judgements, run, isStrict }: JudgedRun, terminal: Terminal): readonly string[] => [
  ...findings
    .filter(({ id, outcome }) => outcome === "violated" && id !== "stricter")
    .map(({ id, sentence = "" }) => {
      const judgement = judgements.find(({ claim }) => claim.consistency === id);
      return judgement === undefined ? wrapText(sentence, terminal.width) : explanation(judgement.verdict, terminal);
    }),
  ...(run.ending.kind === "failed" ? lastLinesText(run.ending.failure, terminal) : []),
  ...judgements.flatMap(({ stricter }) => {
    if (stricter === undefined) return [];
    const state = stricter.verdict === "violated" ? "is violated" : "is undecided";
    const effect = !blamesNodes(stricter) ? " That does not fail the test." : isStrict ? "" : ` ${onlyIfStrict}`;
    const head = wrapText(`A rule that is stricter than Maelstrom's ${state}.${effect}`, terminal.width);
    return [terminal.paint(head, "yellow"), explanation(stricter, terminal)];
  }),
];

const shellWord = (path: string): string => (/^[\w./:\\-]+$/.test(path) ? path : JSON.stringify(path));

const filesText = (judged: JudgedRun, folder: RunFolder, { width }: Terminal): string => {
  const { settings, judgements, history } = judged;
  const consistency = settings.workload.startsWith("txn-") ? judgements[0]?.claim.consistency : undefined;
  const options = `--model ${modelOf(settings.workload)}${consistency === undefined ? "" : ` --consistency ${consistency}`}`;
  const check = `  npx quorate check ${shellWord(folder.history)}`;
  return [
    `Node logs: ${folder.logFolder}`,
    ...(drawnJudgement(judged) === undefined ? [] : [`Picture:   ${folder.page}`]),
    history === undefined ? "See the run:" : "See the run, or check its history again:",
    `  npx quorate studio ${shellWord(folder.trace)}`,
    ...(history === undefined
      ? []
      : [`${check}${check.length + options.length < width ? " " : " \\\n    "}${options}`]),
    `--seed ${settings.seed} repeats the faults and requests, but not the run.`,
  ]
    .map(escapeControls)
    .join("\n");
};

const conclusions: { readonly [K in Outcome]: string } = {
  holds: "passed",
  violated: "failed",
  unknown: "is undecided",
};

const figuresText = (judged: JudgedRun, terminal: Terminal): readonly string[] => {
  const { statistics, run } = judged;
  if (run.ending.kind !== "complete") return [];
  const calls = Object.entries(statistics.calls).map(([f, { ok, fail, info }]) => [
    f,
    ...[ok, fail, info].map(grouped),
  ]);
  const sentences = [...statisticsSentences(statistics), ...notesOf(judged)];
  return [
    rowsText([["function", "ok", "failed", "unknown"], ...calls], terminal),
    rowsText(messageRows(statistics), terminal),
    sentences.map((sentence) => wrapText(sentence, terminal.width, "  ").trimStart()).join("\n"),
  ];
};

const reportText = (judged: JudgedRun, folder: RunFolder, terminal: Terminal): string => {
  const { settings, challenge, findings, outcome, stricter } = judged;
  const { workload, nodes, concurrency, timeLimitMs, rate, latencyMs } = settings;
  const { paint, width } = terminal;
  const latency = latencyMs === 0 ? "" : `, latency ${latencyMs} ms`;
  const setup = `${counted(nodes.length, "node")}, ${counted(concurrency, "client")}, ${timeLimitMs / 1_000} s at ${rate} requests a second${latency}`;
  const untried = paint(
    wrapText(`Not tried: ${notTried(judged).join(", ") || "other schedules"}`, width, "    "),
    "dim",
  );
  const subject = challenge === undefined ? "The test" : `Challenge ${challenge}`;
  const caveat = outcome === "holds" && stricter?.outcome !== "holds" ? ", but only by Maelstrom's rules" : "";
  return `${[
    `${paint(workload, "bold")}\n${paint(wrapText(setup, width), "dim")}`,
    ...figuresText(judged, terminal),
    `${verdictLines(findings.map(shownVerdict), terminal)}\n${untried}`,
    ...explanations(judged, terminal),
    filesText(judged, folder, terminal),
    `${markOf(outcome, terminal)} ${paint(`${subject} ${conclusions[outcome]}${caveat}.`, "bold")}`,
  ]
    .filter((part) => part !== "")
    .join("\n\n")}\n`;
};

const reportJson = (judged: JudgedRun, folder: RunFolder): object => {
  const { settings, challenge, findings, judgements, outcome, statistics, run } = judged;
  return {
    verdict: outcome,
    workload: settings.workload,
    challenge,
    seed: settings.seed,
    strict: judged.isStrict,
    verdicts: findings.map((finding) => ({
      ...verdictOf(finding),
      culprit: culpritOf(finding, judged),
    })),
    stricter: judgements.flatMap(({ stricter }) =>
      stricter === undefined
        ? []
        : { verdict: stricter.verdict, clause: sentenceOf(stricter), culprit: stricter.culprit },
    ),
    failure: run.ending.kind === "failed" ? run.ending.failure : undefined,
    notTried: notTried(judged),
    notes: notesOf(judged),
    statistics,
    folder: folder.path,
  };
};

const junitCases = (judged: JudgedRun, folder: RunFolder): readonly TestCase[] => {
  const { findings, stricter, isStrict, challenge, settings } = judged;
  const caseOf = ({ id, title, outcome, sentence }: Finding): TestCase => ({
    suite: challenge === undefined ? settings.workload : `challenge ${challenge}`,
    name: id,
    outcome,
    message: sentence ?? title,
    details: outcome === "holds" ? undefined : reportText(judged, folder, plainTerminal),
  });
  if (isStrict || stricter === undefined) return findings.map(caseOf);
  const uncounted = { message: `${stricter.sentence} ${onlyIfStrict}`, isSkipped: true };
  return [...findings.map(caseOf), { ...caseOf(stricter), ...(stricter.outcome === "holds" ? {} : uncounted) }];
};

export const testPresentation = (judged: JudgedRun, folder: RunFolder): Presentation => ({
  outcome: judged.outcome,
  text: () => reportText(judged, folder, terminalOf()),
  json: () => reportJson(judged, folder),
  cases: () => junitCases(judged, folder),
});
