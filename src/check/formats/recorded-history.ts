import { clientEvents } from "./clients.ts";
import { readEdn } from "./edn-reader.ts";
import { assertMonotonicClients, type EventOrder, orderedEvents } from "./event-order.ts";
import { EventClock } from "./event-time.ts";
import { guessFormat } from "./guess-format.ts";
import type { HistoryEvent, HistoryFormat } from "./history-event.ts";
import { readJepsenLog } from "./jepsen-log.ts";
import { threadsOf } from "./jepsen-threads.ts";
import { readJson } from "./json-reader.ts";
import { mapEvents } from "./map-events.ts";
import { isEdnRecords, operationEvents } from "./operation-records.ts";
import { pairedOperations } from "./pairing.ts";
import { readPorcupineEtcd } from "./porcupine-etcd.ts";
import type { RecordedOperation } from "./recorded-operation.ts";
import { separateClients } from "./separate-clients.ts";
import { type SourceFile, SourceFiles, SourceText } from "./source-text.ts";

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
}

/** Options for reading a history. */
export interface ReadHistoryOptions {
  /** The format. By default it is detected from the content. */
  readonly format?: HistoryFormat | undefined;
  /** How to order the events. The default is by line for one text, and by timestamp for several files. */
  readonly order?: EventOrder | undefined;
}

type Reader = (source: SourceText, clock: EventClock) => readonly HistoryEvent[];

const readers: { readonly [Format in HistoryFormat]: Reader } = {
  "porcupine-etcd": readPorcupineEtcd,
  "porcupine-kv": (source, clock) => mapEvents(source, readEdn(source), clock),
  jepsen: (source, clock) => mapEvents(source, readEdn(source), clock),
  "jepsen-log": readJepsenLog,
  "elle-json": (source, clock) => mapEvents(source, readJson(source), clock),
  jsonl: (source, clock) => mapEvents(source, readJson(source), clock),
  operations: (source, clock) =>
    operationEvents(source, isEdnRecords(source.text) ? readEdn(source) : readJson(source), clock),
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
): RecordedHistory => {
  const { events, processes, names, notes } = clientEvents(source, all);
  const ordered = orderedEvents(source, events, processes, format === "operations" ? "time" : order);
  const endsAtInfo = format !== "jsonl" && format !== "operations";
  const rules = { endsAtInfo, mayLackCalls: !format.startsWith("porcupine") };
  const { operations, callsMissing } = pairedOperations(source, ordered, names, rules);
  if (endsAtInfo) markThreads(operations, threadsOf(ordered.events, ordered.processes));
  return {
    format,
    source,
    operations,
    clients: names,
    notes: [...notes, ...ordered.notes, ...callsNote(callsMissing)],
    callsMissing,
  };
};

/**
 * Parses a recorded history, detecting its format unless one is given. Throws `HistoryFormatError` if the text is
 * malformed or truncated, if a completion cannot be matched, or if a process has two pending invocations.
 */
export const readHistory = (
  text: string,
  format?: HistoryFormat,
  { order }: ReadHistoryOptions = {},
): RecordedHistory => {
  const source = new SourceText(text);
  const known = format ?? guessFormat(source);
  const events = readers[known](source, new EventClock());
  if (events.length === 0) throw source.expected("a history with at least one event", source.text.length);
  if (order === "time") assertMonotonicClients(source, events);
  return historyOf(source, known, events, order);
};

/**
 * Parses a history recorded in several files, such as one per client, and merges them by timestamp. Throws
 * `HistoryFormatError` like `readHistory`, and also if an event has no timestamp.
 */
export const readHistoryFiles = (
  files: readonly SourceFile[],
  { format, order = "time" }: ReadHistoryOptions = {},
): RecordedHistory => {
  const source = new SourceFiles(files);
  const clock = new EventClock();
  const formats = new Set<HistoryFormat>();
  const parts = source.parts.map((part) => {
    if (part.source.text.trim() === "") return [];
    const known = format ?? guessFormat(part.source);
    formats.add(known);
    const events = readers[known](part.source, clock);
    if (order === "time") assertMonotonicClients(part.source, events);
    // Convert offsets within this file to offsets within the whole history.
    for (const event of events) (event as { offset: number }).offset += part.base;
    return events;
  });
  const [known = "jsonl"] = formats;
  const events = separateClients(files, parts);
  if (events.length === 0) throw source.expected("a history with at least one event", 0);
  return historyOf(source, known, events, order);
};
