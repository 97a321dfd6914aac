import { basename } from "node:path";
import { isCoordinationText } from "../../../../check/coordination/read-records.ts";
import {
  type EventOrder,
  HistoryError,
  type HistoryFormat,
  HistoryFormatError,
  historyPage,
  type RecordedHistory,
  readHistory,
  readHistoryFiles,
  type SourceFile,
} from "../../../../check/index.ts";
import { usage } from "../../../../runners/cli-error.ts";
import { exitCodeOf } from "../../../../runners/exit-code.ts";
import { plainTerminal } from "../../../../search/text/terminal-text.ts";
import { TraceError } from "../../../../trace/index.ts";
import { checkOutputFile, writeOutputFile } from "../../../options/output-file.ts";
import { expandWildcards } from "../../../options/wildcards.ts";
import { writeJunit } from "../../../terminal/junit.ts";
import { print, printJson, terminalOf } from "../../../terminal/terminal.ts";
import { checkCoordinationFiles } from "./check-coordination-files.ts";
import { type CheckReport, checkJson, checkText } from "./check-report.ts";
import { checkTraceText, isTraceText, traceOutcome, traceText } from "./check-trace-file.ts";
import { type Claim, claimOf, holdHistory, tellHistory } from "./hold-history.ts";
import { checkLargeHistory, isLargeHistory } from "./large-history.ts";
import { readHistoryTexts, readStdin } from "./read-history-files.ts";

/** Options of `quorate check`. */
export interface CheckFlags {
  readonly format?: HistoryFormat;
  readonly encoding?: string;
  readonly order?: EventOrder;
  readonly model?: string;
  readonly consistency?: string;
  readonly initial?: unknown;
  readonly sequentialKeys?: boolean;
  readonly linearizableKeys?: boolean;
  readonly port?: string;
  readonly seconds: number;
  readonly memoryMb: number;
  readonly json?: boolean;
  readonly html?: string;
  readonly junit?: string;
}

const bytesAMegabyte = 1024 * 1024;

/** The name of a history in a report. */
const titleOf = (files: readonly SourceFile[]): string =>
  files.length === 1 ? files[0]!.name : `${files[0]!.name} and ${files.length - 1} more`;

const historyIn = (files: readonly SourceFile[], { format, order }: CheckFlags): RecordedHistory =>
  files.length === 1 ? readHistory(files[0]!.text, format, { order }) : readHistoryFiles(files, { format, order });

const historyReport = async (files: readonly SourceFile[], flags: CheckFlags): Promise<CheckReport & Claim> => {
  const started = performance.now();
  const history = historyIn(files, flags);
  const claim = await claimOf(history, flags.model, flags.consistency);
  const budget = {
    seconds: flags.seconds,
    bytesMax: flags.memoryMb * bytesAMegabyte,
    initial: flags.initial,
    sequentialKeys: flags.sequentialKeys === true,
    linearizableKeys: flags.linearizableKeys === true,
  };
  const verdict = holdHistory(history, claim, budget);
  return { title: titleOf(files), history, ...claim, verdict, seconds: (performance.now() - started) / 1_000 };
};

const checkHistory = async (files: readonly SourceFile[], flags: CheckFlags): Promise<number> => {
  const report = await historyReport(files, flags);
  if (flags.json === true) printJson(checkJson(report));
  else print(checkText(report, terminalOf()));
  if (flags.junit !== undefined) {
    const {
      title: suite,
      model,
      consistency,
      verdict: { verdict: outcome },
    } = report;
    const details = checkText(report, plainTerminal);
    writeJunit(flags.junit, [{ suite, name: `${model}: ${consistency}`, outcome, message: outcome, details }]);
  }
  if (flags.html !== undefined) {
    const { history, model, consistency, verdict } = report;
    const operations = tellHistory(history, report);
    const title = basename(report.title);
    writeOutputFile(
      flags.html,
      historyPage({
        title,
        format: history.format,
        model,
        consistency,
        operations,
        verdict,
        notes: history.notes ?? [],
      }),
    );
  }
  return exitCodeOf(report.verdict.verdict);
};

const checkRun = (
  { name, text }: SourceFile,
  { consistency, port, json, html, junit, initial }: CheckFlags,
): number => {
  if (html !== undefined) throw usage("a trace file is drawn by `quorate export`: --html is for recorded histories.");
  if (initial !== undefined)
    throw usage("a trace file has no object with a value: --initial is for recorded histories.");
  const verdicts = checkTraceText(text, consistency, port === undefined ? {} : { port });
  const verdict = traceOutcome(verdicts);
  if (json === true) printJson({ verdict, verdicts });
  else print(traceText(name, verdicts, terminalOf()));
  if (junit !== undefined)
    writeJunit(
      junit,
      verdicts.map((one) => ({
        suite: name,
        name: one.property,
        outcome: one.verdict,
        message: one.clause ?? one.reason ?? one.verdict,
      })),
    );
  return exitCodeOf(verdict);
};

const checkRecords = (files: readonly SourceFile[], flags: CheckFlags): number => {
  const unfit = (["model", "consistency", "initial", "html"] as const).find((name) => flags[name] !== undefined);
  if (unfit !== undefined)
    throw usage(`--${unfit} does not apply to records of watches, leases and locks: leave it out.`);
  return checkCoordinationFiles(titleOf(files), files, flags.json === true);
};

/** `quorate check`. */
export const check = async (patterns: readonly string[], flags: CheckFlags): Promise<number> => {
  const paths = expandWildcards(patterns);
  checkOutputFile(flags.html);
  checkOutputFile(flags.junit);
  const stdin = readStdin(paths);
  const input = { paths, stdin, memoryMb: flags.memoryMb };
  if (isLargeHistory(input)) return checkLargeHistory(input, flags);
  const files = readHistoryTexts(paths, flags.encoding, stdin);
  const [first] = files as readonly [SourceFile];
  try {
    if (files.length === 1 && flags.format === undefined && isTraceText(first.text)) return checkRun(first, flags);
    if (flags.format === undefined && files.some(({ text }) => isCoordinationText(text)))
      return checkRecords(files, flags);
    return await checkHistory(files, flags);
  } catch (thrown) {
    if (thrown instanceof HistoryFormatError && thrown.file !== undefined) throw usage(thrown.message);
    if (thrown instanceof HistoryFormatError || thrown instanceof HistoryError || thrown instanceof TraceError) {
      throw usage(`${titleOf(files)}, ${thrown.message}`);
    }
    throw thrown;
  }
};
