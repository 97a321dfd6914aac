import type { Key } from "../specifications/key-value.ts";
import { clientEvents } from "./clients.ts";
import { readEdn } from "./edn-reader.ts";
import { type EventOrder, orderedEvents, refuseTimeRunningBack } from "./event-order.ts";
import { EventClock } from "./event-time.ts";
import { guessFormat } from "./guess-format.ts";
import type { HistoryEvent, HistoryFormat } from "./history-event.ts";
import { readJepsenLog } from "./jepsen-log.ts";
import { readJson } from "./json-reader.ts";
import { mapEvents } from "./map-events.ts";
import { isEdnRecords, operationEvents } from "./operation-records.ts";
import { pairedOperations } from "./pairing.ts";
import { readPorcupineEtcd } from "./porcupine-etcd.ts";
import { separateClients } from "./separate-clients.ts";
import { type SourceFile, SourceFiles, SourceText } from "./source-text.ts";
import { threadsOf } from "./threads.ts";

/** One call of a recorded history with what came of it. */
export interface RecordedOperation {
  readonly process: number;
  /** What was called; undefined where the history does not name it. */
  readonly name: string | undefined;
  readonly key: unknown;
  /** What was called with. */
  readonly argument: unknown;
  /** `info` also where no completion was recorded. */
  readonly outcome: "ok" | "fail" | "info" | "refused" | "unseen";
  /** What the completion says; null where there is none. */
  readonly result: unknown;
  /** In milliseconds, or positions in the history where it has no times. */
  readonly invokedAt: number;
  readonly returnedAt: number | undefined;
  /** Positions in the history: they order calls and returns. */
  readonly invokeEvent: number;
  readonly returnEvent: number | undefined;
  /** Where call and completion stand in the text. */
  readonly invokeOffset: number;
  readonly returnOffset: number | undefined;
  /** The thread of a client that came back under a new number after a crash. */
  readonly thread?: number;
  /** Whether the recorder marked it as a read at the end, when all replicas have settled. */
  readonly isFinal?: boolean;
}

/** A history as it was recorded, before anybody says what the object is. */
export interface RecordedHistory {
  readonly format: HistoryFormat;
  readonly source: SourceText;
  /** In the order of their calls. */
  readonly operations: readonly RecordedOperation[];
  /** The names of clients that have one, by the number that stands for them. */
  readonly clients?: ReadonlyMap<number, string>;
  /** What a reader should know of how the text was understood, each in a sentence. */
  readonly notes?: readonly string[];
  /** How many completions have no call in the text: such a call may have been made at any time before. */
  readonly callsMissing?: number;
}

/** How to read a history. */
export interface ReadHistoryOptions {
  /** The format; without one, the content tells it. */
  readonly format?: HistoryFormat | undefined;
  /** What orders the events; by default the lines of one text, and the times of several. */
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

/** The history that events tell. */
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
 * Reads a recorded history. Without a format, the content tells it. Throws `HistoryFormatError` where the text is
 * malformed or truncated, where a completion has no invocation, and where a process has two calls open.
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
  if (order === "time") refuseTimeRunningBack(source, events);
  return historyOf(source, known, events, order);
};

/**
 * Reads a history that was recorded in several files, such as one a client, and orders it by the times in them. Throws
 * `HistoryFormatError` as `readHistory` does, and where an event has no time.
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
    if (order === "time") refuseTimeRunningBack(part.source, events);
    // The offsets of readers are those in their own text.
    for (const event of events) (event as { offset: number }).offset += part.base;
    return events;
  });
  const [known = "jsonl"] = formats;
  const events = separateClients(files, parts);
  if (events.length === 0) throw source.expected("a history with at least one event", 0);
  return historyOf(source, known, events, order);
};

/** Whether a value can name a key. */
export const isKey = (value: unknown): value is Key => typeof value === "string" || typeof value === "number";
