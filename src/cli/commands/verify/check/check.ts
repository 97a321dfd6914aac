import { basename } from "node:path";
import { type Command, Help, Option } from "commander";
import type { GuaranteeId } from "../../../../tools/checkers/coordination/index.ts";
import { isCoordinationText } from "../../../../tools/checkers/coordination/read-records.ts";
import {
  consistencyModels,
  type EventOrder,
  HistoryError,
  type HistoryFormat,
  HistoryFormatError,
  historyFormats,
  historyPage,
  objectConsistencies,
  type SourceFile,
} from "../../../../tools/checkers/index.ts";
import { callCountsOf, unreadText } from "../../../../tools/checkers/recorded/call-counts.ts";
import { usage } from "../../../../tools/errors/cli-error.ts";
import { exitCodeOf } from "../../../../tools/errors/exit-code.ts";
import { plainTerminal, wrapText } from "../../../../tools/reports/text/terminal-text.ts";
import { TraceError } from "../../../../tools/trace/index.ts";
import { exitCodes, type Finish, junitOption } from "../../../options/common-options.ts";
import { secondsOption, wholeNumber } from "../../../options/option-values.ts";
import { checkOutputFile, writeOutputFile } from "../../../options/output-file.ts";
import { expandWildcards } from "../../../options/wildcards.ts";
import { writeJunit } from "../../../terminal/junit.ts";
import { print, printJson, terminalOf } from "../../../terminal/terminal.ts";
import { errorSentences } from "./call-table.ts";
import { checkCoordinationFiles } from "./check-coordination-files.ts";
import { consistencyOption, fieldsOption, functionsOption, guaranteesOption, initialOption } from "./check-options.ts";
import { type CheckReport, checkJson, checkText, initialSentences } from "./check-report.ts";
import { checkableConsistencies, checkableModels, checkableTraceProperties } from "./checkable.ts";
import { findInitial } from "./find-initial.ts";
import { type Claim, claimOf, holdHistory, tellHistory } from "./hold-history.ts";
import { checkLargeHistory, isLargeHistory } from "./large-history.ts";
import { parseHistory } from "./parse-history.ts";
import { readHistoryTexts, readStdin } from "./read-history-files.ts";
import { type TableFormat, tableFormats } from "./read-table.ts";

/** Options of `quorate check`. */
export interface CheckFlags {
  readonly format?: HistoryFormat | TableFormat;
  readonly functions?: { readonly [code: string]: string };
  readonly ignoreFields?: readonly string[];
  readonly guarantees?: readonly GuaranteeId[];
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

/** Notes on options that have no effect on this history. */
const unusedOptions = ({ port, sequentialKeys, linearizableKeys }: CheckFlags, { model }: Claim): readonly string[] => [
  ...(port === undefined ? [] : ["--port has no effect: it is for trace files"]),
  ...((sequentialKeys ?? linearizableKeys) === true && model !== "rw-register"
    ? ["the assumption about keys has no effect: it is for rw-register"]
    : []),
];

const historyReport = async (files: readonly SourceFile[], flags: CheckFlags): Promise<CheckReport & Claim> => {
  const started = performance.now();
  const { history, format } = parseHistory(files, flags);
  const claim = await claimOf(history, flags, files[0]!.name);
  const budget = {
    seconds: flags.seconds,
    bytesMax: flags.memoryMb * bytesAMegabyte,
    initial: flags.initial,
    sequentialKeys: flags.sequentialKeys === true,
    linearizableKeys: flags.linearizableKeys === true,
  };
  const verdict = holdHistory(history, claim, budget);
  const secondsLeft = flags.seconds - (performance.now() - started) / 1_000;
  const holdsWithInitial = findInitial(history, claim, verdict, { ...budget, seconds: secondsLeft });
  const notes = [...(history.notes ?? []), ...claim.notes, ...unusedOptions(flags, claim), ...(verdict.notes ?? [])];
  return {
    title: titleOf(files),
    history,
    format,
    ...claim,
    notes,
    verdict,
    holdsWithInitial,
    seconds: (performance.now() - started) / 1_000,
  };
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
    const { history, format, model, consistency, verdict, notes } = report;
    const operations = tellHistory(history, report);
    const title = basename(report.title);
    writeOutputFile(
      flags.html,
      historyPage({
        title,
        format,
        model,
        consistency,
        operations,
        verdict,
        notes: [...notes, ...initialSentences(report)],
        calls: callCountsOf(history),
        remarks: [...errorSentences(history), unreadText(history.unreadFields)],
      }),
    );
  }
  return exitCodeOf(report.verdict.verdict);
};

/** Whether a text is a trace file of quorate. */
const isTraceText = (text: string): boolean => /^\{"format":"quorate-trace"/.test(text);

const checkRun = async (
  { name, text }: SourceFile,
  { consistency, port, json, html, junit, initial, functions, ignoreFields }: CheckFlags,
): Promise<number> => {
  if (html !== undefined) throw usage("a trace file is drawn by `quorate export`: --html is for recorded histories.");
  if (initial !== undefined)
    throw usage("a trace file has no object with a value: --initial is for recorded histories.");
  if (functions !== undefined)
    throw usage("a trace file has no functions to name: --functions is for recorded histories.");
  if (ignoreFields !== undefined)
    throw usage("a trace file has no unread fields: --ignore-fields is for recorded histories.");
  const { checkTraceText, traceOutcome, traceText } = await import("./check-trace-file.ts");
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
  const unfit = (["model", "consistency", "initial", "html", "functions", "ignoreFields"] as const).find(
    (name) => flags[name] !== undefined,
  );
  if (unfit !== undefined)
    throw usage(
      `--${unfit.replace("ignoreFields", "ignore-fields")} does not apply to records of watches, leases and locks: leave it out.`,
    );
  return checkCoordinationFiles(titleOf(files), files, flags);
};

const check = async (patterns: readonly string[], flags: CheckFlags): Promise<number> => {
  const paths = expandWildcards(patterns);
  checkOutputFile(flags.html);
  checkOutputFile(flags.junit);
  const stdin = readStdin(paths);
  const input = { paths, stdin, memoryMb: flags.memoryMb };
  if (isLargeHistory(input)) return checkLargeHistory(input, flags);
  const files = readHistoryTexts(paths, flags.encoding, stdin);
  const [first] = files as readonly [SourceFile];
  try {
    if (flags.format === undefined && files.some(({ text }) => isCoordinationText(text)))
      return checkRecords(files, flags);
    if (flags.guarantees !== undefined)
      throw usage("--guarantees is for records of watches, leases and locks: leave it out.");
    if (files.length === 1 && flags.format === undefined && isTraceText(first.text))
      return await checkRun(first, flags);
    return await checkHistory(files, flags);
  } catch (thrown) {
    if (thrown instanceof HistoryFormatError && thrown.file !== undefined) throw usage(thrown.message);
    if (thrown instanceof HistoryFormatError || thrown instanceof HistoryError || thrown instanceof TraceError) {
      throw usage(`${titleOf(files)}, ${thrown.message}`);
    }
    throw thrown;
  }
};

/** A comma-separated list, indented, at most 78 columns wide. */
const listed = (names: readonly string[]): string => wrapText(names.join(", "), 78, "  ");

const consistencyText = `
--consistency for one object (register, kv, queue …). The models below
sequential support only reads and writes. \`interval\` is for sets and counters:
it checks what each read must and may return. \`final-interval\` checks only the
final reads, as for replicas that converge. \`log\` is for kafka, and \`delivery\`
for unordered-queue and total-queue:
${listed(objectConsistencies)}
for transactions (list-append, rw-register):
${listed(consistencyModels)}
for a trace file of quorate:
${listed(checkableTraceProperties)}

Formats: jsonl (one event a line), elle-json (the same in an array), jepsen and
porcupine-kv (the same in EDN), jepsen-log (history.txt, jepsen.log),
porcupine-etcd (INFO  jepsen.util - 0 :invoke :write 3), operations (one record
an operation, with start and end), csv and tsv (events or operations, below a
header with the names of their fields). An event:
  {"process":"web-1","type":"invoke","f":"write","value":1,"at":12.5}
type is invoke, ok, fail (did not happen) or info (unknown); key and at
(milliseconds) are optional. The report counts the ok, failed and unknown calls
of each function, and lists their errors and the fields that were not read.

A custom model is a file that exports { name, init, step }: input is
{ process, f, key, value }, output is the value of the completion (undefined if
unknown), and step returns the next state or \`illegal\` of quorate/check.`;

const withReadingOptions = (command: Command): Command =>
  command
    .addOption(
      new Option("--format <FORMAT>", "the format (default: detected)").choices([...historyFormats, ...tableFormats]),
    )
    .option(
      "--functions <CODE=NAME,…>",
      "names for numeric or other function codes, such as 0=get,1=put",
      functionsOption,
    )
    .option("--ignore-fields <NAME,…>", "irrelevant fields, which are then not read", fieldsOption)
    .option("--encoding <NAME>", "the encoding of a file without a byte order mark (default: UTF-8)")
    .addOption(
      new Option("--order <BY>", "how events are ordered (default: by line in one file, by time in several)").choices([
        "lines",
        "time",
      ]),
    );

export const declareCheck = (command: Command, finish: Finish): void => {
  const helping = command.configureHelp();
  command
    // The choices are listed by kind below the options.
    .configureHelp({
      ...helping,
      optionDescription(option) {
        return option.long === "--consistency"
          ? option.description
          : Help.prototype.optionDescription.call(this, option);
      },
    })
    .description(
      "Reads a recorded history of client operations from any system and checks it against a consistency model. A violation is reduced to a minimal counterexample.",
    )
    .argument(
      "<FILE...>",
      "a recorded history: a file, several files merged by time, a Jepsen store folder, or - for stdin",
    );
  withReadingOptions(command)
    .addOption(
      new Option("--model <MODEL|FILE.ts>", "the object (default: detected from the operations)")
        .choices(checkableModels)
        // A file is allowed too, so unknown names are refused where the model is looked up.
        .argParser((text) => text),
    )
    .addOption(
      new Option(
        "--consistency <MODEL>",
        "the consistency model, see below (default: linearizable, or that of the model; for transactions: strict-serializable)",
      )
        .choices(checkableConsistencies)
        .argParser(consistencyOption),
    )
    .option("--port <PATH>", "for a trace file: the port to check (default: requests and responses)")
    .addOption(
      new Option(
        "--initial <JSON>",
        'initial value of the object; for transactions also one per key: {"x":1}',
      ).argParser(initialOption),
    )
    .option("--sequential-keys", "for rw-register: assume that each key alone is sequentially consistent")
    .option("--linearizable-keys", "for rw-register: assume that each key alone is linearizable")
    .option(
      "--guarantees <ID,…>",
      "for records of watches, leases and locks: what to check, such as LOCK1,LEASE",
      guaranteesOption,
    )
    .addOption(new Option("--seconds <N>", "time limit").argParser(secondsOption).default(60))
    .addOption(
      new Option("--memory-mb <N>", "memory limit for visited states").argParser(wholeNumber(1, 65_536)).default(1_024),
    )
    .option("--html <OUT>", "write an HTML page that shows the operations as intervals")
    .addOption(junitOption())
    .option("--json", "print JSON")
    .addHelpText("after", `${consistencyText}\n${exitCodes}`)
    .action(async (files, flags) => finish(await check(files, flags)));
};
