import { clientEvents } from "./clients.ts";
import { readEdn } from "./edn-reader.ts";
import { assertMonotonicClients, type EventOrder, orderedEvents } from "./event-order.ts";
import type { Form } from "./form-scanner.ts";
import { guessFormat } from "./guess-format.ts";
import type { HistoryEvent, HistoryFormat } from "./history-event.ts";
import { readJepsenLog } from "./jepsen-log.ts";
import { threadsOf } from "./jepsen-threads.ts";
import { readJson } from "./json-reader.ts";
import { mapEvents } from "./map-events.ts";
import { isEdnRecords, isOperationRecords, operationEvents } from "./operation-records.ts";
import { doubtOutcomeWords } from "./outcome-words.ts";
import { pairedOperations } from "./pairing.ts";
import { readPorcupineEtcd } from "./porcupine-etcd.ts";
import { readByPosition } from "./positional-arguments.ts";
import { Reading, type UnreadField } from "./reading.ts";
import { readingNotes } from "./reading-notes.ts";
import type { RecordedOperation } from "./recorded-operation.ts";
import { separateClients } from "./separate-clients.ts";
import { type SourceFile, SourceFiles, SourceText } from "./source-text.ts";
import { type FileTime, timeUnitsDoubt } from "./time-units.ts";

/** A parsed history, not yet interpreted by a model. */
export interface RecordedHistory {
  readonly format: HistoryFormat;
  readonly source: SourceText;
  /** In invocation order. */
  readonly operations: readonly RecordedOperation[];
  /** The names of named clients, by their assigned process number. */
  readonly clients?: ReadonlyMap<number, string>;
  /** Notes for the user on how the text was interpreted, one sentence each. */
  readonly notes?: readonly string[];
  /**
   * The number of completions without a recorded invocation. Each is assumed to have been invoked as early as possible.
   */
  readonly callsMissing?: number;
  /** Why the order of the events may be wrong. No verdict is given for such a history. */
  readonly timeDoubt?: string;
  /** The fields of its records that were not read. */
  readonly unreadFields?: readonly UnreadField[];
}

/** Options for reading a history. */
export interface ReadHistoryOptions {
  /** The format. By default it is detected from the content. */
  readonly format?: HistoryFormat | undefined;
  /** How to order the events. The default is by line for one text, and by timestamp for several files. */
  readonly order?: EventOrder | undefined;
  /** Names for recorded functions or their numeric codes, such as `{ 0: "get", 1: "put" }`. */
  readonly functions?: { readonly [recorded: string]: string } | undefined;
  /** Fields that are irrelevant. They are not read, and no verdict is undecided because of them. */
  readonly ignoreFields?: readonly string[] | undefined;
}

/** A file whose records the caller has parsed, such as a table. Each record is a map. */
export interface ParsedFile extends SourceFile {
  readonly parsed?: { readonly records: readonly Form[]; readonly notes: readonly string[] };
}

type Reader = (source: SourceText, reading: Reading) => readonly HistoryEvent[];

const readers: { readonly [Format in HistoryFormat]: Reader } = {
  "porcupine-etcd": readPorcupineEtcd,
  "porcupine-kv": (source, reading) => mapEvents(source, readEdn(source), reading),
  jepsen: (source, reading) => mapEvents(source, readEdn(source), reading),
  "jepsen-log": readJepsenLog,
  "elle-json": (source, reading) => mapEvents(source, readJson(source), reading),
  jsonl: (source, reading) => mapEvents(source, readJson(source), reading),
  operations: (source, reading) =>
    operationEvents(source, isEdnRecords(source.text) ? readEdn(source) : readJson(source), reading),
};

const readFile = (
  source: SourceText,
  parsed: ParsedFile["parsed"],
  format: HistoryFormat | undefined,
  reading: Reading,
): { readonly format: HistoryFormat; readonly events: readonly HistoryEvent[] } => {
  if (parsed === undefined) {
    const known = format ?? guessFormat(source);
    return { format: known, events: readers[known](source, reading) };
  }
  for (const note of parsed.notes) reading.notes.add(note);
  const { records } = parsed;
  return isOperationRecords(source, records)
    ? { format: "operations", events: operationEvents(source, records, reading) }
    : { format: "jsonl", events: mapEvents(source, records, reading) };
};

const callsNote = (count: number): readonly string[] =>
  count === 0
    ? []
    : [
        `${count === 1 ? "1 completion has" : `${count} completions have`} no call: it may have been made at any time before`,
      ];

const markThreads = (
  operations: readonly { readonly process: number; thread?: number }[],
  threadOf: (process: number) => number,
): void => {
  for (const operation of operations) {
    const thread = threadOf(operation.process);
    if (thread !== operation.process) operation.thread = thread;
  }
};

const historyOf = (
  source: SourceText,
  format: HistoryFormat,
  all: readonly HistoryEvent[],
  order: EventOrder | undefined,
  reading: Reading,
): RecordedHistory => {
  reading.blankAnswers.markRivals();
  const { events, processes, names, notes } = clientEvents(source, all);
  const ordered = orderedEvents(source, events, processes, format === "operations" ? "time" : order);
  if (format === "operations" && order === "lines")
    reading.notes.add("records with a start are ordered by time, not by line");
  const rules = { mayLackCalls: !format.startsWith("porcupine") };
  const { operations, callsMissing } = pairedOperations(source, ordered, names, rules);
  for (const note of readByPosition(operations)) reading.notes.add(note);
  for (const operation of operations) if (reading.increments.has(operation.name ?? "")) operation.isIncrement = true;
  doubtOutcomeWords(operations);
  if (format !== "jsonl" && format !== "operations")
    markThreads(operations, threadsOf(ordered.events, ordered.processes));
  return {
    format,
    source,
    operations,
    clients: names,
    notes: [
      ...reading.notes,
      ...reading.unusedOptions,
      ...notes,
      ...ordered.notes,
      ...callsNote(callsMissing),
      ...readingNotes(operations),
    ],
    callsMissing,
    unreadFields: reading.unreadFields,
  };
};

/** Reads the history in one file. */
export const readHistoryFile = (
  { text, parsed }: Omit<ParsedFile, "name">,
  { format, order, functions, ignoreFields }: ReadHistoryOptions,
): RecordedHistory => {
  const source = new SourceText(text);
  const reading = new Reading(functions, ignoreFields);
  const { format: known, events } = readFile(source, parsed, format, reading);
  if (events.length === 0) throw source.expected("a history with at least one event", source.text.length);
  if (order === "time") assertMonotonicClients(source, events);
  return historyOf(source, known, events, order, reading);
};

/**
 * Parses a recorded history, detecting its format unless one is given. Throws `HistoryFormatError` if the text is
 * malformed or truncated, if a completion cannot be matched, or if a process has two pending invocations.
 */
export const readHistory = (text: string, format?: HistoryFormat, options: ReadHistoryOptions = {}): RecordedHistory =>
  readHistoryFile({ text }, { ...options, format: format ?? options.format });

/**
 * Parses a history recorded in several files, such as one per client, and merges them by timestamp. Throws
 * `HistoryFormatError` like `readHistory`, and also if an event has no timestamp.
 */
export const readHistoryFiles = (
  files: readonly SourceFile[],
  { format, order = "time", functions, ignoreFields }: ReadHistoryOptions = {},
): RecordedHistory => {
  const source = new SourceFiles(files);
  const reading = new Reading(functions, ignoreFields);
  const formats = new Set<HistoryFormat>();
  const times: FileTime[] = [];
  const parts = source.parts.map((part, at) => {
    if (part.source.text.trim() === "") {
      reading.notes.add(`${part.source.file} is empty`);
      return [];
    }
    const { format: known, events } = readFile(part.source, (files[at] as ParsedFile).parsed, format, reading);
    formats.add(known);
    times.push({ name: files[at]!.name, largestMs: reading.clock.takeLargestMs() });
    if (order === "time") assertMonotonicClients(part.source, events);
    // Convert offsets within this file to offsets within the whole history.
    for (const event of events) (event as { offset: number }).offset += part.base;
    return events;
  });
  const [known = "jsonl"] = formats;
  const events = separateClients(files, parts);
  if (events.length === 0) throw source.expected("a history with at least one event", 0);
  const history = historyOf(source, known, events, order, reading);
  const timeDoubt = order === "time" ? timeUnitsDoubt(times) : undefined;
  return timeDoubt === undefined ? history : { ...history, timeDoubt };
};
