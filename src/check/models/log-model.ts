import { describe } from "../../model/plain/plain.ts";
import { contentText } from "../formats/key-names.ts";
import type { RecordedOperation } from "../formats/recorded-operation.ts";
import type { Specification } from "../specifications/specification.ts";
import { type HistoryModel, InitialValueError, type Translate } from "./history-model.ts";

/** A record of a Kafka-style log, as a client reported it. */
export interface LogRecord {
  readonly key: string;
  /** Undefined if the client did not learn the offset. */
  readonly offset: number | undefined;
  readonly value: string;
}

/** The records that an operation sent and polled. */
export interface LogAccess {
  readonly sent: readonly LogRecord[];
  /** For each key, the records in the order they were returned. */
  readonly polled: ReadonlyMap<string, readonly LogRecord[]>;
}

const isPair = (value: unknown): value is readonly [unknown, unknown] => Array.isArray(value) && value.length === 2;

/** Parses a record of a completion: `[offset value]`, or just the value if the offset is unknown. */
const recordOf = (key: unknown, value: unknown): LogRecord => {
  const hasOffset = isPair(value) && (typeof value[0] === "number" || value[0] === null);
  const [offset, content] = hasOffset ? value : [null, value];
  return { key: String(key), offset: (offset as number | null) ?? undefined, value: contentText(content) };
};

const partsOf = (value: unknown): readonly (readonly unknown[])[] =>
  Array.isArray(value) && value.every(Array.isArray) ? value : [];

/**
 * Extracts the sent and polled records from the completion, or from the invocation if the operation did not succeed.
 */
export const logAccessOf = ({ outcome, argument, result }: RecordedOperation): LogAccess => {
  const isOk = outcome === "ok";
  const sent: LogRecord[] = [];
  const polled = new Map<string, LogRecord[]>();
  for (const [kind, ...rest] of partsOf(isOk ? result : argument)) {
    // The offset of a record is unknown when the send is invoked. A pair in an invocation is therefore the value
    // itself, not `[offset value]`.
    if (kind === "send") {
      sent.push(
        isOk
          ? recordOf(...(rest as [unknown, unknown]))
          : { key: String(rest[0]), offset: undefined, value: contentText(rest[1]) },
      );
    } else if (isOk && kind === "poll" && typeof rest[0] === "object" && rest[0] !== null) {
      for (const [key, records] of Object.entries(rest[0])) {
        const before = polled.get(key) ?? [];
        polled.set(key, [...before, ...partsOf(records).map((record) => recordOf(key, record))]);
      }
    }
  }
  return { sent, polled };
};

const access: Translate<string, unknown> = (call) => {
  const { name = "txn", argument } = call.operation;
  return { input: argument === null ? name : `${name}(${describe(argument)})`, output: call.result };
};

const specification: Specification<null, string, unknown> = {
  name: "log",
  init: () => null,
  step: (state) => state,
  readOnly: () => true,
  describe: (input, output) => (output === undefined || output === null ? input : `${input} → ${describe(output)}`),
};

/** Kafka-style logs, one per key. The specification only formats operations; check-log.ts does the checking. */
export const kafkaModel: HistoryModel<null, string, unknown> = {
  name: "kafka",
  text: "logs of records, one a key: send, poll",
  usual: "log",
  functions: {
    send: access,
    poll: access,
    txn: access,
    assign: access,
    subscribe: access,
    crash: access,
    "debug-topic-partitions": access,
  },
  specification: (initial) => {
    if (initial === undefined) return specification;
    throw new InitialValueError("log", "no initial value, since a log begins empty", initial);
  },
};
