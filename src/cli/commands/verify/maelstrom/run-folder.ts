import { existsSync, mkdirSync, rmSync, symlinkSync } from "node:fs";
import { dirname, join, relative } from "node:path";
import {
  type EventId,
  type TraceEvent,
  type TraceHeader,
  type TraceViolation,
  traceFormat,
  traceVersion,
} from "../../../../model/index.ts";
import { historyPage, type ToldCulprit } from "../../../../tools/checkers/index.ts";
import { callCountsOf } from "../../../../tools/checkers/recorded/call-counts.ts";
import { historyText } from "../../../../tools/maelstrom/recorder.ts";
import type { TestRun } from "../../../../tools/maelstrom/run-test.ts";
import { codeVersion } from "../../../../tools/package/code-version.ts";
import { eventLine, headerLine } from "../../../../tools/trace/file/trace-file.ts";
import { writeFailure, writeOutputFile } from "../../../options/output-file.ts";
import { errorSentences } from "../check/call-table.ts";
import { tellHistory } from "../check/hold-history.ts";
import type { HistoryJudgement } from "./judge-history.ts";
import { culpritOf, type JudgedRun } from "./judge-run.ts";

/** The files of one run. */
export interface RunFolder {
  readonly path: string;
  readonly logFolder: string;
  readonly workFolder: string;
  readonly history: string;
  readonly trace: string;
  readonly page: string;
  readonly results: string;
}

const linkLatest = (link: string, target: string): void => {
  try {
    rmSync(link, { force: true });
    symlinkSync(relative(dirname(link), target), link);
  } catch {
    // The link is a convenience, and some systems allow none. The report names the folder itself.
  }
};

const runsInSecondMax = 1_000;

/** Creates a folder named after the time. Runs that begin in the same second get a number too. */
const newFolder = (parent: string): string => {
  const time = new Date().toISOString().replace(/[-:]|\..*/g, "");
  for (let run = 1; ; run++) {
    const path = join(parent, run === 1 ? time : `${time}-${run}`);
    try {
      mkdirSync(parent, { recursive: true });
      mkdirSync(path);
      return path;
    } catch (thrown) {
      if (!existsSync(path) || run === runsInSecondMax)
        throw writeFailure(path, thrown, "Choose another directory with --store.");
    }
  }
};

/** Creates `STORE/WORKLOAD/TIME`, as Maelstrom does. */
export const createRunFolder = (store: string, workload: string): RunFolder => {
  const path = newFolder(join(store, workload));
  const logFolder = join(path, "node-logs");
  const workFolder = join(path, "work");
  for (const folder of [logFolder, workFolder]) mkdirSync(folder);
  for (const folder of [store, dirname(path)]) linkLatest(join(folder, "latest"), path);
  const history = join(path, "history.jsonl");
  const trace = join(path, "trace.jsonl");
  const page = join(path, "history.html");
  const results = join(path, "results.json");
  return { path, logFolder, workFolder, history, trace, page, results };
};

/** The requests and replies of the calls in a counterexample, as far as the trace has them. */
const eventsOf = ({ operations }: ToldCulprit, run: TestRun, events: readonly TraceEvent[]): readonly EventId[] => {
  const calls = operations.map(({ line, returnLine = line }) => {
    const { process, at: from } = run.history[line - 1]!;
    const lane = run.trace.nodes.find(({ name }) => process.startsWith(`${name}@`))?.id;
    return { lane, from, until: run.history[returnLine - 1]!.at };
  });
  const isOfCall = ({ kind, node, at }: TraceEvent): boolean =>
    (kind === "send" || kind === "deliver") &&
    calls.some(({ lane, from, until }) => node === lane && at >= from && at <= until);
  return events.filter(isOfCall).map(({ id }) => id);
};

const violationOf = (judged: JudgedRun, events: readonly TraceEvent[]): TraceViolation | undefined => {
  const finding = judged.findings.find(({ outcome }) => outcome === "violated");
  if (finding === undefined) return undefined;
  const culprit = culpritOf(finding, judged);
  const involved = culprit === undefined ? [] : eventsOf(culprit, judged.run, events);
  return { property: `The rule “${finding.title}”`, kind: "safety", clause: finding.sentence ?? "", events: involved };
};

const headerOf = (judged: JudgedRun, events: readonly TraceEvent[]): TraceHeader => {
  const { settings, run } = judged;
  const { workload, faults, loss, seed, rate, latencyMs } = settings;
  return {
    format: traceFormat,
    version: traceVersion,
    scenario: `maelstrom/${workload}`,
    model: {
      network: loss > 0 || faults.includes("partition") ? "fair-loss" : "reliable",
      nodes: faults.includes("kill") ? "crash-recovery" : "crash-stop",
      timing: "asynchronous",
    },
    parameters: { rate, latency: latencyMs },
    seed,
    code: codeVersion(),
    nodes: run.trace.nodes,
    violation: violationOf(judged, events),
  };
};

/** The judgement that the page draws. */
export const drawnJudgement = ({ judgements }: JudgedRun): HistoryJudgement | undefined =>
  judgements.find(({ verdict }) => verdict.culprit !== undefined) ??
  judgements.find(({ stricter }) => stricter?.culprit !== undefined);

/** Writes the history, the trace and, if there is a counterexample, its page. */
export const saveRun = (folder: RunFolder, judged: JudgedRun): void => {
  const { run, history } = judged;
  writeOutputFile(folder.history, historyText(run.history));
  const events = [...run.trace.events()];
  const lines = [headerLine(headerOf(judged, events)), ...events.map(eventLine)];
  writeOutputFile(folder.trace, `${lines.join("\n")}\n`);
  const drawn = drawnJudgement(judged);
  if (drawn === undefined || history === undefined) return;
  const { claim, verdict, stricter } = drawn;
  const page = historyPage({
    title: `maelstrom ${judged.settings.workload}`,
    format: history.format,
    model: claim.model,
    consistency: claim.consistency,
    operations: tellHistory(history, claim),
    verdict: verdict.culprit === undefined ? stricter! : verdict,
    notes:
      verdict.culprit === undefined ? ["this rule is stricter than Maelstrom's: it counts only with --strict"] : [],
    calls: callCountsOf(history),
    remarks: errorSentences(history),
  });
  writeOutputFile(folder.page, page);
};
