import { describe } from "../../../model/plain/plain.ts";
import { equalContent } from "../content-equality.ts";
import { standardName } from "../formats/function-names.ts";
import { contentText } from "../formats/key-names.ts";
import { isMap } from "../formats/record-fields.ts";
import type { RecordedHistory } from "../formats/recorded-history.ts";
import type { RecordedOperation } from "../formats/recorded-operation.ts";

/** A record of a Kafka-style log, as a client reported it. */
export interface LogRecord {
  readonly key: string;
  /** Undefined if the client did not learn the offset of a record that it sent. */
  readonly offset: bigint | undefined;
  readonly value: string;
  /** The index of the send or poll within its transaction. */
  readonly part: number;
}

/** The records that an operation sent and polled, each in their order. */
export interface LogAccess {
  readonly operation: RecordedOperation;
  /** The standard name of its function. */
  readonly name: string;
  readonly sent: readonly LogRecord[];
  readonly polled: readonly LogRecord[];
  /** For each log, the offset from which the operation polled, if its invocation says so. */
  readonly requested: ReadonlyMap<string, bigint>;
}

type Part = readonly unknown[];

const isPair = (value: unknown): value is readonly [unknown, unknown] => Array.isArray(value) && value.length === 2;

/** Converts a log's key to a string, so that the key 1 matches the field name "1" in a map. */
export const logKeyOf = (key: unknown): string => (typeof key === "string" ? key : contentText(key));

const offsetOf = (value: unknown): bigint | undefined =>
  Number.isInteger(value) || (typeof value === "string" && /^-?\d+$/.test(value))
    ? BigInt(value as number | string)
    : undefined;

const isPart = (part: unknown): part is Part =>
  Array.isArray(part) && ((part[0] === "send" && part.length === 3) || (part[0] === "poll" && part.length <= 2));

class LogReader {
  readonly #history: RecordedHistory;
  /** The polled values that look like `[offset value]` themselves. */
  readonly #polledPairs = new Set<string>();

  constructor(history: RecordedHistory) {
    this.#history = history;
  }

  polled(operation: RecordedOperation): readonly LogRecord[] {
    if (operation.outcome !== "ok") return [];
    return this.#parts(operation, true).flatMap(([kind, logs], part) => {
      if (kind !== "poll" || logs === undefined || logs === null) return [];
      if (!isMap(logs)) throw this.#expected(operation, "the polled records of each key", logs);
      return Object.entries(logs).flatMap(([key, records]) => {
        if (records !== null && !Array.isArray(records)) throw this.#expected(operation, "a list of records", records);
        return ((records ?? []) as Part).map((record) => {
          const offset = isPair(record) ? offsetOf(record[0]) : undefined;
          if (offset === undefined)
            throw this.#expected(operation, "a record as [offset value], with an integer offset", record);
          const content = (record as Part)[1];
          if (isPair(content)) this.#polledPairs.add(contentText(content));
          return { key, offset, value: contentText(content), part };
        });
      });
    });
  }

  /** The records that an operation sent. Call this only after `polled` has been called for all operations. */
  sent(operation: RecordedOperation): readonly LogRecord[] {
    const called = this.#parts(operation, false);
    const completed = operation.outcome === "ok" ? this.#parts(operation, true) : called;
    const isSame =
      called.length === completed.length &&
      called.every(
        ([kind, key], at) => kind === completed[at]![0] && (kind === "poll" || equalContent(key, completed[at]![1])),
      );
    if (!isSame) throw this.#expected(operation, `the operations of the call, ${describe(called)}`, completed);
    return called.flatMap(([kind, key, value], part) =>
      kind === "send" ? { key: logKeyOf(key), part, ...this.#placed(operation, value, completed[part]![2]) } : [],
    );
  }

  /**
   * Reads the offset and value of a send. Its completion holds `[offset value]`, or just the value if the offset is
   * unknown.
   */
  #placed(operation: RecordedOperation, called: unknown, completed: unknown): Pick<LogRecord, "offset" | "value"> {
    const value = contentText(called);
    const isRepeated = equalContent(called, completed);
    const offset = isPair(completed) ? offsetOf(completed[0]) : undefined;
    const isPlaced = isPair(completed) && (offset !== undefined || completed[0] === null);
    // In a history with one record per operation, the argument is `[offset value]` just like the completion. So a
    // completion that repeats the argument may still give an offset, unless polls show that the whole pair is the value
    // that was sent.
    if (isRepeated && (!isPlaced || operation.outcome !== "ok" || this.#polledPairs.has(value)))
      return { offset: undefined, value };
    if (isPlaced && (isRepeated || equalContent(called, completed[1])))
      return { offset, value: contentText(completed[1]) };
    throw this.#expected(operation, `the value ${value} as [offset value], with an integer offset`, completed);
  }

  #parts(operation: RecordedOperation, isResult: boolean): readonly Part[] {
    const { argument, result, name = "txn", hasNoResult, invokeOffset } = operation;
    const isPoll = standardName(name) === "poll";
    const value = isResult && !(hasNoResult === true && !isPoll) ? result : argument;
    if (value === null && isPoll && !isResult) return [["poll"]];
    if (Array.isArray(value) && value.every(isPart)) return value;
    const what = 'a list of operations such as [["send", key, value], ["poll"]]';
    throw isResult
      ? this.#expected(operation, what, value)
      : this.#history.source.error(`kafka: expected ${what}, found ${describe(value)}`, invokeOffset);
  }

  #expected({ invokeOffset, returnOffset = invokeOffset }: RecordedOperation, what: string, found: unknown): Error {
    return this.#history.source.error(`kafka: expected ${what}, found ${describe(found)}`, returnOffset);
  }
}

const nothingRequested: LogAccess["requested"] = new Map();

/** Reads an invocation such as `[["poll", {"x": 3}]]`. */
const requestedBy = ({ argument }: RecordedOperation): LogAccess["requested"] => {
  const offsets: unknown = Array.isArray(argument) && isPart(argument[0]) ? argument[0][1] : undefined;
  if (!isMap(offsets)) return nothingRequested;
  return new Map(
    Object.entries(offsets).flatMap(([key, value]) => {
      const offset = offsetOf(value);
      return offset === undefined ? [] : [[key, offset] as const];
    }),
  );
};

const accessing: ReadonlySet<string> = new Set(["send", "poll", "txn"]);

/** Extracts the records of each operation. Throws `HistoryFormatError` for any that it cannot read. */
export const logAccessesOf = (history: RecordedHistory): readonly LogAccess[] => {
  const reader = new LogReader(history);
  const polls = history.operations.map((operation) => {
    const name = standardName(operation.name ?? "txn");
    return { operation, name, polled: accessing.has(name) ? reader.polled(operation) : [] };
  });
  return polls.map(({ operation, name, polled }) => ({
    operation,
    name,
    polled,
    requested: name === "poll" ? requestedBy(operation) : nothingRequested,
    sent: accessing.has(name) ? reader.sent(operation) : [],
  }));
};
